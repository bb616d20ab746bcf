/** Starts the downloads that `build/preload.ts` has listed in a page's `<template id="GROUP-scripts">` elements. */

export function preload(group: string | undefined): void {
  const links = document.getElementById(`${group}-scripts`);
  if (links instanceof HTMLTemplateElement) document.head.append(links.content);
}

/** Has the page preload this `lazy` group of a widget too. Call it from an inline script, before the page has ended. */
export function choosePreloads(group: string): void {
  document.documentElement.dataset.preloads = group;
}

/** False after a reload or Back, where the browser restores the reader's position. */
export function isNewVisit(): boolean {
  const [navigation] = performance.getEntriesByType('navigation');
  return navigation instanceof PerformanceNavigationTiming && navigation.type === 'navigate';
}

/** Delays the first paint until the element with this id, or else the whole page, has been parsed. */
export function holdPaintUntil(id: string): Element | null {
  document.head.insertAdjacentHTML('beforeend', `<link rel="expect" href="#${id}" blocking="render">`);
  return document.head.lastElementChild;
}
