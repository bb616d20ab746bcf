/** Stops what a page does in real time, so that a test's result does not depend on the machine's speed. */
import type { FrameLocator, Page } from '@playwright/test';
import { TEST_LIMIT_MS } from '#tools/browser/time-limits.ts';

/**
 * Stops the page's simulations and its demo as soon as an element matches the selector and has this text or value, so
 * that a slow test cannot miss a passing state. The page then claims to be hidden, which stops its clock.
 */
export function stopPageClock(view: Page | FrameLocator, selector = 'body', text = ''): Promise<void> {
  return view.locator('body').evaluate(
    (body, wanted) => {
      const hasText = (element) => String(element.value ?? element.textContent).includes(wanted.text);
      const stop = () => {
        if (![...document.querySelectorAll(wanted.selector)].some(hasText)) return;
        observer.disconnect();
        Object.defineProperty(document, 'hidden', { value: true, configurable: true });
        document.dispatchEvent(new Event('visibilitychange'));
      };
      const observer = new MutationObserver(stop);
      observer.observe(body, { attributes: true, characterData: true, childList: true, subtree: true });
      stop();
    },
    { selector, text },
  );
}

export function resumePageClock(view: Page | FrameLocator): Promise<void> {
  return view.locator('body').evaluate(() => {
    Reflect.deleteProperty(document, 'hidden');
    document.dispatchEvent(new Event('visibilitychange'));
  });
}

/** Presses keys a tenth of a second apart by the page's timers. Call `page.clock.install` before the page loads. */
export async function pressQuickly(page: Page, keys: Iterable<string>): Promise<void> {
  // The clock can only pause at a time that has not passed yet.
  await page.clock.pauseAt(Date.now() + TEST_LIMIT_MS);
  for (const key of keys) {
    await page.keyboard.press(key);
    await page.clock.runFor(100);
  }
  await page.clock.resume();
}

/** Keeps lessons from marking themselves as read when their end has been in view for a while. */
export async function stopReadingTime(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const { observe } = IntersectionObserver.prototype;
    IntersectionObserver.prototype.observe = function (target) {
      if (!target.matches('[data-mark-read]')) observe.call(this, target);
    };
  });
}

/** Keeps the jobs of Web Workers that start from now on running until they are cancelled. Their parts still arrive. */
export function keepJobsRunning(page: Page): Promise<void> {
  return page.evaluate(() => {
    window.Worker = class extends Worker {
      constructor(url, options) {
        super(url, options);
        this.addEventListener('message', (event) => event.data.isDone && event.stopImmediatePropagation());
      }
    };
  });
}
