import type { Page } from '@playwright/test';

/** Enters a line in the plain terminal, without waiting for its result. */
export async function enterLine(page: Page, line: string): Promise<void> {
  await page.locator('.term-entry input').fill(line);
  await page.keyboard.press('Enter');
}
