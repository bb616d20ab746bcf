import { expect } from '@playwright/test';
import { test } from './support/test.ts';

test('click paths open and close with their section', async ({ page }) => {
  await page.goto('/clustering/what-a-cluster-is/');
  const section = page.locator('.live-more:has(.command-path)').first();
  const shown = page.locator('.command-path:visible');
  const outside = await page.locator('.command > .command-path:not(.live-more *)').count();
  await expect(shown).toHaveCount(outside);
  await section.locator('summary').first().click();
  await expect(shown).toHaveCount(outside + (await section.locator('.command-path').count()));
});
