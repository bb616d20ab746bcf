/**
 * Scrolls the guide pane, but not the page, just far enough to show an element. If the element is too tall, its top
 * is shown.
 */
export function reveal(element: Element | null): void {
  // As a ref callback this runs before the rest of the guide has its final layout.
  queueMicrotask(() => {
    const text = element?.closest('.guide-text');
    if (!element || !text) return;
    const inner = element.getBoundingClientRect();
    const outer = text.getBoundingClientRect();
    text.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
  });
}
