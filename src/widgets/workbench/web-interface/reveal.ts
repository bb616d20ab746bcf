/** Brings a control of the web interface into view without scrolling the page. */

/**
 * The event that bubbles up from a control that must become visible. The narrow layout responds by showing the pane
 * that contains it.
 */
export const REVEAL_EVENT = 'pve-reveal';

/**
 * The scroll distance that brings the range `start`–`end` into the visible range `from`–`to`. If it does not fit, its
 * start is shown.
 */
function scrollDistance(start: number, end: number, from: number, to: number): number {
  return start < from ? start - from : Math.min(start - from, Math.max(0, end - to));
}

/** Like `scrollIntoView`, but only for the panes inside `scope`: the page stays where it is. */
export function scrollWithin(element: Element, scope: Element | null): void {
  for (let pane = element.parentElement; pane && pane !== scope; pane = pane.parentElement) {
    if (!/auto|scroll/.test(getComputedStyle(pane).overflow)) continue;
    const inner = element.getBoundingClientRect();
    const outer = pane.getBoundingClientRect();
    const scale = outer.width / pane.offsetWidth || 1;
    pane.scrollTop += scrollDistance(inner.top, inner.bottom, outer.top, outer.bottom) / scale;
    pane.scrollLeft += scrollDistance(inner.left, inner.right, outer.left, outer.right) / scale;
  }
}

export function reveal(element: Element, scope: Element): void {
  element.dispatchEvent(new Event(REVEAL_EVENT, { bubbles: true }));
  requestAnimationFrame(() => scrollWithin(element, scope));
}
