import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';

/** An init script that imitates a browser with blocked site data. */
export function blockStorage(): void {
  for (const name of ['localStorage', 'sessionStorage'])
    Object.defineProperty(window, name, {
      configurable: true,
      get() {
        throw new DOMException('Access is denied.', 'SecurityError');
      },
    });
}

/** Fills `localStorage` to the last character. */
export const fillStorage = (page: Page) =>
  page.evaluate(() => {
    const tryToStore = (key: string, size: number): boolean => {
      try {
        localStorage.setItem(key, 'x'.repeat(size));
        return true;
      } catch {
        return false;
      }
    };
    tryToStore('filler', 0);
    for (let size = 2 ** 22; size >= 1; size /= 2) tryToStore(`filler ${size}`, size);
    // The last few characters are too few for another key.
    for (let size = 1; tryToStore('filler', size);) size++;
  });

/** Whether the page prompts before leaving. Navigates to a 204 response, so that the page stays open either way. */
export async function asksBeforeLeaving(page: Page): Promise<boolean> {
  await page.route('**/no-content', (route) => route.fulfill({ status: 204 }), { times: 1 });
  let hasAsked = false;
  const accept = (dialog) => {
    hasAsked = dialog.type() === 'beforeunload';
    return dialog.accept();
  };
  page.on('dialog', accept);
  await Promise.all([
    page.waitForResponse('**/no-content'),
    page.evaluate(() => location.assign('/no-content')),
  ]);
  page.off('dialog', accept);
  return hasAsked;
}

/** The text of the file that a notice's Export button downloads. */
export async function exportFrom(notice: Locator): Promise<string> {
  const [download] = await Promise.all([
    notice.page().waitForEvent('download'),
    notice.getByRole('button', { name: /^Export/ }).click(),
  ]);
  return readFile(await download.path(), 'utf8');
}
