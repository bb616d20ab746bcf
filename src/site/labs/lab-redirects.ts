/** Labs used to run inside their lessons. Redirects their old anchors, links and saved work to the lab's own page. */

import { moveLessonWork, resumeUrl } from '#widgets/activities/lab/saved-work.ts';
import { formatFragment, parseFragment } from '#widgets/ui/frame/fragment.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

function redirectToLab(link: HTMLAnchorElement): void {
  const { lab: name = '', exercise = '', continueLabel = '' } = link.dataset;
  const { anchor, parts } = parseFragment(location.hash);
  const part = parts.get(name);
  const wasMoved = moveLessonWork(name, location.pathname, link.pathname);
  const resume = resumeUrl(name, link.pathname);
  if (resume) {
    link.href = resume;
    if (!progressStore.get('labs', exercise)) link.textContent = continueLabel;
  }
  if (part !== undefined) {
    location.replace(link.pathname + formatFragment({ anchor: name, parts: new Map([[name, part]]) }));
  } else if (anchor === name || (wasMoved && parts.size === 0)) location.replace(link.href);
}

export function installLabRedirects(): void {
  const redirectAll = () => {
    for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-lab]')) redirectToLab(link);
  };
  redirectAll();
  addEventListener('hashchange', redirectAll);
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) redirectAll();
  });
}
