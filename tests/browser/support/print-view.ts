import { expect, type Page } from '@playwright/test';

/** Waits until the print view is complete, and returns the ids of its slides in the printed order. */
export async function printedIds(page: Page): Promise<string[]> {
  await expect(page.locator('.print-bar .button')).toBeEnabled({ timeout: 60_000 });
  return page
    .locator('.slide:visible')
    .evaluateAll((slides) =>
      slides.sort((a, b) => Number(a.style.order) - Number(b.style.order)).map(({ id }) => id),
    );
}
