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
    await expect(page.locator('[data-address]').first()).toContainText(`${baseURL}${root}assignment/`);
    await expect(page.locator('.workshop a:is([href*="/labs/"], [href*="/drills/"])')).toHaveCount(0);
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

    const sheets = await page.locator('.sheet').evaluateAll((all) =>
      all.map((sheet) => ({
        title: sheet
          .querySelector('h3')
          .firstChild.textContent.replace(/^.*?: /s, '')
          .trim(),
        task: Number(sheet.querySelector('.sheet-facts b').textContent.match(/\d+/)),
      })),
    );
    await page.emulateMedia({ media: 'screen' });
    await page.locator('a[href*="preset:workshop"]').click();
    const tasks = page.locator('.composer-draft ol > li');
    await expect(tasks).toHaveCount(sheets.length + 1, { timeout: 30_000 });
    for (const { title, task } of sheets) await expect(tasks.nth(task - 1)).toContainText(title);
  });
}
