/**
 * Puts the right one of a lab's prerendered views into its island before the first paint. Step 1 is shown only to a
 * learner who cannot have saved work; when in doubt, the loading view is. `Lab.prepare` reads the choice.
 * It is inlined as source text after the views, and must not refer to anything outside itself.
 */
export function chooseFirstView(): void {
  const island = document.querySelector('astro-island:has([data-workbench])');
  const views = document.querySelector<HTMLElement>('[data-first-views]');
  if (!island || !views) return;
  const { firstViews: shown = '', name = '', canBeOlder } = views.dataset;
  const wanted = (): string => {
    const hasRecord = Object.keys(localStorage).some(
      (key) => key.startsWith('quorate.record') && localStorage.getItem(key)?.includes(` ${name}"`),
    );
    const wasOpenInTab = Object.keys(sessionStorage).some((key) => key.endsWith(` ${name}`));
    const hasOtherRelease = canBeOlder !== undefined && localStorage.getItem('quorate-release') !== null;
    // In a frame, a learning management system may hold the record.
    const isFramed = parent !== window;
    if (hasRecord || wasOpenInTab || hasOtherRelease || isFramed || location.hash) return 'loading';
    return localStorage.getItem('quorate-input-mode') ?? shown;
  };
  let view = 'loading';
  try {
    view = wanted();
  } catch {
    // Storage is denied, so the lab decides what to open.
  }
  const template = [...views.querySelectorAll('template')].find(({ dataset }) => dataset.view === view);
  if (template) island.replaceChildren(template.content);
  island.setAttribute('data-view', template?.dataset.view ?? shown);
  views.remove();
}
