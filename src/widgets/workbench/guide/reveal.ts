/**
 * Scrolls the guide pane, but not the page, just far enough to show an element. If the element is too tall, its top
 * is shown.
 */
export function reveal(element: Element | null): void {
  // As a ref callback this runs before the rest of the guide has its final layout.
  queueMicrotask(() => {
    const scrollArea = element?.closest('.guide-text');
    if (!element || !scrollArea) return;
    const elementBox = element.getBoundingClientRect();
    const scrollAreaBox = scrollArea.getBoundingClientRect();
    scrollArea.scrollTop += Math.min(
      elementBox.top - scrollAreaBox.top,
      Math.max(0, elementBox.bottom - scrollAreaBox.bottom),
    );
  });
}
