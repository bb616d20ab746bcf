/** What holds for the page of every how-to guide. */
import { expect, type Page } from '@playwright/test';
import { guideOf } from '#site/exercises/catalog.ts';
import { CATALOG } from '#site/exercises/index.ts';

export const GUIDES = CATALOG.flatMap((entry) => guideOf(entry) ?? []);
export const CONTROLS =
  '.sl-markdown-content :is(.names, .guide-item, .guide-command, .guide-plan, .guide-cases) :is(input, select, button):visible';
/** What paper and a page without scripts must show. */
export const CONTENT = ':is(.own-command, .guide-title, .guide-only, .guide-stop a, .guide-step h3)';

export async function expectPrintableGuide(page: Page): Promise<void> {
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator(CONTROLS)).toHaveCount(0);
  await expect(page.locator(`${CONTENT}:not(:visible)`)).toHaveCount(0);
  await expect(page.locator('.guide-practise .button')).toBeHidden();
}
