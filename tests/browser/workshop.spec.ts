import { expect, test } from '@playwright/test';
import { expectNoViolations, LANGUAGES } from './support/accessibility.ts';

for (const { lang, root, colorScheme } of LANGUAGES) {
  test(`a trainer prints the workshop with and without solutions (${lang})`, async ({ page, baseURL }) => {
    test.slow();
    await page.emulateMedia({ colorScheme });
    await page.goto(`${root}trainer/`);
    await expectNoViolations(page);
    await page.locator(`main a[href="${root}trainer/workshop/"]`).click();
    await expect(page.locator('.workshop [name="print"]')).toBeEnabled();
    await expect(page.locator('[data-address]').first()).toContainText(`${baseURL}${root}labs/`);
    const shownSolutions = page.locator('.sheet-solution:visible');
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.workshop-plan')).toBeVisible();
    await expect(shownSolutions).toHaveCount(0);

    await page.emulateMedia({ media: 'screen' });
    await page.locator('[name="edition"]:checked').press('ArrowDown');
    await expectNoViolations(page);
    await page.emulateMedia({ media: 'print' });
    await expect(shownSolutions.filter({ hasText: 'pvecm qdevice setup' }).first()).toBeVisible();
    await expect(page.locator('.sheet').filter({ hasNot: shownSolutions })).toHaveCount(0);

    const sheets = await page.locator('.sheet').count();
    await page.emulateMedia({ media: 'screen' });
    await page.locator('a[href*="preset:workshop"]').click();
    await expect(page.locator('.composer-draft ol > li')).toHaveCount(sheets + 1, { timeout: 30_000 });
  });
}
