/** The script that every page runs: input recovery, URL fragment handling, reading progress, sidebar and search. */

import { whenOpened } from '#widgets/ui/browser/prerendering.ts';
import { followAddress } from '#widgets/ui/frame/address.ts';
import { ignoreDoubleClicks } from './double-clicks.ts';
import { recoverFailedScripts } from './failed-scripts.ts';
import { enableFigures } from './figures.ts';
import { followInDepthLinks } from './in-depth.ts';
import { followMergedLessons } from './merged-lessons.ts';
import { prepareNextPages } from './next-page/prepare.ts';
import { initCompletionDisplay } from './progress-map.ts';
import { trackReadingProgress } from './reading-progress.ts';
import { keepFieldsAcrossReload } from './saved-fields.ts';
import { loadSearchOnInput } from './search-start.ts';
import { revealCurrentPage } from './sidebar.ts';

keepFieldsAcrossReload();
recoverFailedScripts();
ignoreDoubleClicks();
if (document.querySelector('[data-moved-to]'))
  void import('../forwarding/moved-sections.ts').then((module) => module.followMovedSections());
followInDepthLinks();
followAddress();
enableFigures();
whenOpened(followMergedLessons);
whenOpened(trackReadingProgress);
initCompletionDisplay();
revealCurrentPage();
loadSearchOnInput();
whenOpened(prepareNextPages);

// The page in the other language has the same widgets and sections, so pass both on in the fragment.
const loadSections = () => import('./language-section.ts');
for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-keep-fragment]')) {
  link.addEventListener('click', (event) => {
    link.hash = location.hash;
    if (!scrollY || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void loadSections().then(
      (module) => module.openAtSection(link),
      () => location.assign(link.href),
    );
  });
}
if (location.hash.includes('section=')) void loadSections().then((module) => module.showLinkedSection());

// Check for an update of the offline copy. A failed download of the script is ignored.
if (navigator.serviceWorker?.controller)
  import('../offline/update-notice.ts').then(({ watchForUpdate }) => watchForUpdate()).catch(() => {});
