import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { textAt } from './support/built-site.ts';
import { expectUsableGuide, GUIDES } from './support/how-to.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { EMBEDDED_SLUGS, FORWARDING_SLUGS, NOT_FOUND_PAGE, PAGES, scannedRootOf } from './support/pages.ts';
import { watchNetwork } from './support/quiet-network.ts';
import { test } from './support/test.ts';

for (const { root, colorScheme } of LANGUAGES) {
  for (const { slug, layout } of PAGES) {
    const isScanned = scannedRootOf(slug) === root;
    const bothThemes = PAGES.find((other) => other.layout === layout)?.slug === slug;
    test(`${root}${slug} ${isScanned ? 'breaks no rule' : 'loads'}, fits a phone and makes no third-party requests`, async ({
      page,
    }) => {
      const complaints = collectPageErrors(page);
      const networkIsQuiet = watchNetwork(page);
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width: 320, height: 640 });
      await page.goto(root + slug);
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      await expectNoSidewaysScroll(page);
      await page.setViewportSize({ width: 1280, height: 720 });
      if (isScanned) await expectNoViolations(page, { bothThemes });
      else await networkIsQuiet();
      if (GUIDES.some((guide) => slug === `how-to/${guide}/`)) await expectUsableGuide(page);
      expect(complaints).toEqual([]);
    });
  }
}

for (const slug of EMBEDDED_SLUGS) {
  const address = scannedRootOf(slug) + slug;
  test(`${address} starts and breaks no rule`, async ({ page }) => {
    const complaints = collectPageErrors(page);
    await page.goto(address);
    await expect(page.locator('astro-island:not([ssr]) [data-embed]')).toHaveCount(1);
    await expectNoViolations(page, { bothThemes: slug === EMBEDDED_SLUGS[0] });
    expect(complaints).toEqual([]);
  });
}

for (const slug of FORWARDING_SLUGS) {
  const address = scannedRootOf(slug) + slug;
  test(`${address} breaks no rule until it forwards`, async ({ page }) => {
    await page.goto('about:blank');
    await page.setContent(textAt(address).replace(/<script>.*<\/script>/s, ''));
    await expect(page.getByRole('link')).toBeVisible();
    await expectNoViolations(page, { bothThemes: false });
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
  await expect(page.locator('.map-part').first()).toBeVisible();
});

for (const { root } of LANGUAGES)
  test(`${root}cheat-sheet/ fills one page of A4`, async ({ page }) => {
    await page.goto(`${root}cheat-sheet/`);
    const paper = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
    expect(paper.match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
    expect(paper).toMatch(/\/MediaBox\s*\[0 0 59\d\S* 84\d/);
  });
