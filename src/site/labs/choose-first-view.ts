/**
 * Puts the right prerendered view of a lab or the demo into its island before the first paint. A step is shown only to
 * a learner who cannot have saved work; when in doubt, the loading view is. The island's `prepare` reads the choice.
 * It is an inline script after the views.
 */
import { INPUT_MODE_KEY, PROGRESS_KEY_PREFIX, RELEASE_KEY } from '#widgets/ui/browser/storage-keys.ts';
import { choosePreloads } from '../islands/preload-groups.ts';

export default function chooseFirstView(): void {
  const views = document.querySelector<HTMLElement>('[data-first-views]');
  const { firstViews: shown = '', name = '', page = '', canBeOlder } = views?.dataset ?? {};
  const island = document.getElementById(name)?.closest('astro-island');
  if (!island || !views) return;
  const wanted = (): string => {
    const work = new RegExp(`${page}(/|/index.html)? ${name}("|$)`);
    const hasRecord = Object.keys(localStorage).some(
      (key) => key.startsWith(PROGRESS_KEY_PREFIX) && work.test(localStorage.getItem(key) ?? ''),
    );
    const wasOpenInTab = Object.keys(sessionStorage).some((key) => work.test(key));
    const hasOtherRelease = canBeOlder !== undefined && localStorage.getItem(RELEASE_KEY) !== null;
    // In a frame, a learning management system may hold the record.
    const isFramed = parent !== window && !document.documentElement.hasAttribute('data-embed-page');
    if (hasRecord || wasOpenInTab || hasOtherRelease || isFramed) return 'loading';
    if (!page) return location.hash ? 'loading' : (localStorage.getItem(INPUT_MODE_KEY) ?? shown);
    const step = new RegExp(`${name}=step:([\\w-]+)(,form:type)?(,version:short)?$`).exec(location.hash)?.[1];
    return location.hash.includes(`${name}=`) ? (step ?? 'loading') : shown;
  };
  let view = 'loading';
  try {
    if (!page) choosePreloads(localStorage?.getItem(INPUT_MODE_KEY) ?? shown);
    view = wanted();
  } catch {
    // Storage is denied, so the widget decides what to open.
  }
  const find = (id: string) => [...views.querySelectorAll('script')].find((one) => one.dataset.view === id);
  const other = view === shown ? undefined : (find(view) ?? find('loading'));
  if (other) island.innerHTML = other.text;
  island.setAttribute('data-view', other?.dataset.view ?? shown);
  views.remove();
}
