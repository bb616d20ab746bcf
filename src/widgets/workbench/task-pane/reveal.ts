/**
 * Scrolls the task pane, but not the page, just far enough to show an element. If the element is too tall, its top
 * is shown. A paper lab has no pane of its own, and scrolls with the page.
 */
export function reveal(element: Element | null): void {
  // As a ref callback this runs before the rest of the task pane has its final layout.
  queueMicrotask(() => {
    const scrollArea = element?.closest('.guide-text');
    if (!element || !scrollArea) return;
    if (element.closest('.lab-paper')) return element.scrollIntoView({ block: 'nearest' });
    const elementBox = element.getBoundingClientRect();
    const scrollAreaBox = scrollArea.getBoundingClientRect();
    scrollArea.scrollTop += Math.min(
      elementBox.top - scrollAreaBox.top,
      Math.max(0, elementBox.bottom - scrollAreaBox.bottom),
    );
  });
}

/**
 * Reveals the open question, or else the task, when the task pane gives room to the work area. Also reveals the task when
 * the learner clicks in the work area without having scrolled to it. Returns a cleanup.
 */
export function keepTaskInView(scrollArea: HTMLElement | null): () => void {
  const find = (selector: string) => scrollArea?.querySelector(`.lab-stack:not([hidden]) > ${selector}`);
  const workArea = scrollArea?.closest('.wb-body')?.querySelector('.wb-panes');
  const revealTask = () => scrollArea?.scrollTop === 0 && reveal(find('.guide-task') ?? null);
  workArea?.addEventListener('pointerup', revealTask);
  let heightBefore = 0;
  const observer = new ResizeObserver(([entry]) => {
    const height = entry?.contentRect.height ?? 0;
    const isWorking = workArea?.matches(':focus-within');
    if (height < heightBefore && isWorking) reveal(find('.question') ?? find('.guide-task') ?? null);
    heightBefore = height;
  });
  if (scrollArea) observer.observe(scrollArea);
  return () => {
    observer.disconnect();
    workArea?.removeEventListener('pointerup', revealTask);
  };
}
