/** Helpers for the task pane of labs and custom exercises. */
import { expect, type Page } from '@playwright/test';

/** Waits for the step's result and continues to the next step. */
export async function goToNextStep(page: Page): Promise<void> {
  await page.locator('.lab-next').press('Enter');
  await expect(page.locator('.guide h2')).toBeFocused();
}

/**
 * Checks that the guide has at most two buttons in its row and four in all, apart from answers, faults and commands,
 * and the page at most one primary button.
 */
export async function expectFewButtons(page: Page): Promise<void> {
  const buttons = page.locator(
    '[data-pane=guide] button:visible:not([type=submit], [data-control^=lab-fault], [data-insert])',
  );
  expect(await buttons.count()).toBeLessThanOrEqual(4);
  expect(await page.locator('.guide-actions > .button').count()).toBeLessThanOrEqual(2);
  expect(await page.locator('.button-primary:visible').count()).toBeLessThanOrEqual(1);
}
