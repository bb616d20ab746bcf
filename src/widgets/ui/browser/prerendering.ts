/** A browser may load and run a page before the reader opens it, and may then never show it. */

export function isPrerendering(): boolean {
  return typeof document !== 'undefined' && 'prerendering' in document && document.prerendering === true;
}

/** Calls `act` when a prerendered page is opened, and at once on any other page. */
export function whenOpened(act: () => void): void {
  if (isPrerendering()) document.addEventListener('prerenderingchange', () => act(), { once: true });
  else act();
}
