/** One page of each layout and with each kind of component. `built-html.spec.ts` checks the markup of all pages. */
import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { expectPrintableGuide, GUIDES } from './support/how-to.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { NOT_FOUND_PAGE, SCANNED_SLUGS, scannedRootOf } from './support/pages.ts';
import { test } from './support/test.ts';

for (const slug of SCANNED_SLUGS) {
  const { root, colorScheme } = LANGUAGES.find((one) => one.root === scannedRootOf(slug));
  test(`${root}${slug} breaks no rule in either theme, fits a phone and requests no other host`, async ({
    page,
  }) => {
    const complaints = collectPageErrors(page);
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width: 320, height: 640 });
    await page.goto(root + slug);
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await expect(page.locator('astro-island[client=load][ssr]')).toHaveCount(0);
    await expectNoSidewaysScroll(page);
    await page.setViewportSize({ width: 1280, height: 720 });
    await expectNoViolations(page);
    if (GUIDES.some((guide) => slug === `how-to/${guide}/`)) await expectPrintableGuide(page);
    expect(complaints).toEqual([]);
  });
}

test(`/${NOT_FOUND_PAGE} uses the language of the URL and breaks no rule`, async ({ page }) => {
  const answer = await page.goto('/en/no-such-lesson/');
  expect(answer?.status()).toBe(404);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Page not found');
  await expect(page.locator('.not-found section').first()).toHaveAttribute('lang', 'en');
  await expectNoViolations(page);
  await page.goto('/keine-lektion/');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Diese Seite gibt es nicht');
  await page.getByRole('link', { name: 'Zur Kursübersicht' }).click();
  await expect(page.locator('.map')).toBeVisible();
});

test('the cheat sheet fills one page of A4 in each language', async ({ page }) => {
  for (const { root } of LANGUAGES) {
    await page.goto(`${root}cheat-sheet/`);
    const paper = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
    expect(paper.match(/\/Type\s*\/Page\b/g), root).toHaveLength(1);
    expect(paper).toMatch(/\/MediaBox\s*\[0 0 59\d\S* 84\d/);
  }
});
