import { expect } from '@playwright/test';
import { press } from './support/buttons.ts';
import { stopReadingTime } from './support/clock.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

for (const storage of ['full', 'denied']) {
  test(`a lesson works and shows a notice when storage is ${storage}`, async ({ page }) => {
    const errors = collectPageErrors(page);
    await page.addInitScript((kind) => {
      const refuse = () => {
        throw new DOMException(`Storage is ${kind}.`);
      };
      if (kind === 'full') Storage.prototype.setItem = refuse;
      else Object.defineProperty(window, 'localStorage', { get: refuse });
    }, storage);
    await stopReadingTime(page);
    await page.goto('/en/availability/formula/');
    await page.locator('header starlight-theme-select select').selectOption('dark');
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await press(page, 'Mark as read');
    await expect(page.locator('.agenda [data-lesson="L2.1"] .read-mark')).toBeVisible();
    await expect(page.getByRole('alert')).toContainText('be saved');
    await expect(page.locator('.mark-read-note')).toContainText('does not allow storing');
    expect(errors).toEqual([]);
  });
}

test('a tab pasted into the full terminal is text, and a dash gets a hint', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await context.addInitScript(() => localStorage.setItem('quorate-terminal', 'rich'));
  await page.goto('/en/terminal/');
  await page.locator('.xterm').click();
  await page.evaluate(() => navigator.clipboard.writeText('printf [%s] a\t–b\n'));
  await page.keyboard.press('ControlOrMeta+v');
  await expect(page.locator('.term-twin')).toContainText('[a][–b]');
  await expect(page.locator('.term-status')).toContainText('typographic dash');
});
