import { expect, test } from '@playwright/test';
import { guideOf } from '../../src/site/exercises/catalog.ts';
import { CATALOG } from '../../src/site/exercises/index.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';

const GUIDES = CATALOG.flatMap((entry) => guideOf(entry) ?? []);

for (const root of ['/', '/en/']) {
  test(`every guide in ${root} prints on at most two pages and fits a phone`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 320, height: 640 });
    for (const guide of GUIDES) {
      await page.goto(`${root}how-to/${guide}/`);
      await expectNoSidewaysScroll(page);
      const paper = (await page.pdf({ format: 'A4' })).toString('latin1');
      expect.soft(paper.match(/\/Type\s*\/Page\b/g).length, guide).toBeLessThanOrEqual(2);
    }
  });
}

test('the keyboard leads from the index to a guide, its exercise and back', async ({ page }) => {
  const follow = (name: string) =>
    page.getByRole('main').getByRole('link', { name, exact: true }).press('Enter');
  await page.goto('/en/how-to/');
  await expect(page.locator('.lab-index a')).toHaveCount(GUIDES.length);
  await expectNoViolations(page);
  await follow('Replace a boot disk');
  await expect(page.getByRole('group', { name: 'Output of zpool status rpool' }).first()).toContainText(
    'FAULTED',
  );
  await expect(page.getByRole('link', { name: 'admin guide’s steps' })).toHaveAttribute('href', /pve-docs/);
  await expectNoViolations(page);
  await follow('Practise this');
  await expect(page.locator('.guide-task')).toContainText('rpool', { timeout: 30_000 });
  await follow('How-to guide');
  await expect(page).toHaveURL(/\/en\/how-to\/replace-boot-disk\/$/);
});
