import type { Page } from '@playwright/test';

/**
 * Returns a list that grows by each message of the shared live region, and by the label of each field of a terminal
 * that takes the focus. Call it before the page loads, because the region is in a closed shadow root.
 */
export async function recordAnnouncements(page: Page): Promise<string[]> {
  const spoken: string[] = [];
  await page.exposeFunction('hear', (text: string) => spoken.push(text));
  await page.addInitScript(() => {
    const hear = (node: Node | undefined) => Reflect.get(window, 'hear')(node?.textContent ?? '');
    const observer = new MutationObserver((changes) => {
      for (const { target, addedNodes } of changes)
        if (target instanceof Element && target.ariaLive === 'polite') addedNodes.forEach(hear);
    });
    const { attachShadow } = Element.prototype;
    Element.prototype.attachShadow = function (options) {
      const root = attachShadow.call(this, options);
      observer.observe(root, { subtree: true, childList: true });
      return root;
    };
    addEventListener('focusin', ({ target }) => {
      if (target instanceof HTMLInputElement && target.closest('.term')) hear(target.labels?.[0]);
    });
  });
  return spoken;
}
