/** Scrolls the sidebar to the current page. `scrollIntoView` would also move the starting point of the Tab key. */
export function revealCurrentPage(): void {
  const pane = document.querySelector<HTMLElement>('.sidebar-pane');
  const link = pane?.querySelector<HTMLElement>('.section-pages [aria-current]');
  if (!pane || !link) return;
  // Also fires when a phone's menu opens.
  const observer = new ResizeObserver(() => {
    if (pane.clientHeight === 0) return;
    observer.disconnect();
    if (link.offsetTop + link.offsetHeight > pane.clientHeight)
      pane.scrollTop = link.offsetTop - pane.clientHeight / 2;
  });
  observer.observe(pane);
}
