import { expect, test } from '@playwright/test';
import { loadExercise } from '../../../src/site/exercises/index.ts';
import { courseDocument, deckDocument } from '../../../tools/handout/pages.ts';
import { showDocument } from '../../../tools/handout/show-document.ts';

/** The printable area of an A4 sheet, in CSS pixels. */
const PAPER = { width: 672, height: 994 };

const SOLUTION = '.check-solution, .lab-answer';

/** Interactive controls, and panes that stay empty without a running cluster. */
const SCREEN_ONLY = '.button, select, .wb-panes';

/** Runs in the page: lists the elements that overflow the paper's right edge or clip their own content. */
function clippedElements(): string[] {
  return [...document.querySelectorAll('body *')].flatMap((piece) => {
    const { right, width } = piece.getBoundingClientRect();
    if (width === 0 || piece.closest('svg, .katex-mathml, .sr-only, thead, .slide-sheet')) return [];
    const isCut =
      piece.scrollWidth > piece.clientWidth + 1 && getComputedStyle(piece).overflowX !== 'visible';
    const isWide = right > document.documentElement.clientWidth + 1;
    return (isCut && piece.clientWidth > 1) || isWide ? [`${piece.tagName} ${piece.className}`] : [];
  });
}

/** Runs in the page: lists the links that would be broken in the PDF. */
function deadLinks(): string[] {
  const links = [...document.querySelectorAll('a[href]')].map((link) => link.getAttribute('href') ?? '');
  return links.filter((href) =>
    href.startsWith('#') ? !document.getElementById(href.slice(1)) : !/^https?:/.test(href),
  );
}

test.use({ viewport: PAPER });

for (const lang of ['de', 'en'] as const) {
  test(`the printed course has no clipped content or dead links, and ends with the solutions (${lang})`, async ({
    page,
  }) => {
    await page.emulateMedia({ media: 'print' });
    await showDocument(page, courseDocument(lang), { solutions: 'Solutions' });
    expect(await page.evaluate(clippedElements)).toEqual([]);
    expect(await page.evaluate(deadLinks)).toEqual([]);
    await expect(page.locator('article').last().locator('h1')).toHaveText('Solutions');
    await expect(page.locator('article:not(:last-of-type)').locator(SOLUTION)).toHaveCount(0);
    expect(await page.locator('.solutions .lab-answer').count()).toBeGreaterThan(100);
    await expect(page.locator('.demo-steps > li').filter({ visible: true })).toHaveCount(
      (await loadExercise('live-demo')).steps.length,
    );
    await expect(page.locator(SCREEN_ONLY).filter({ visible: true })).toHaveCount(0);
  });

  test(`the course can be printed without solutions (${lang})`, async ({ page }) => {
    await showDocument(page, courseDocument(lang), {});
    await expect(page.locator('.check')).not.toHaveCount(0);
    await expect(page.locator(SOLUTION)).toHaveCount(0);
  });

  test(`the printed talk has every slide with its notes (${lang})`, async ({ page }) => {
    await page.emulateMedia({ media: 'print' });
    await showDocument(page, deckDocument(lang), {});
    expect(await page.evaluate(clippedElements)).toEqual([]);
    const notes = await page.locator('.slide .slide-notes').allInnerTexts();
    expect(notes.length).toBeGreaterThanOrEqual(38);
    expect(notes.filter((said) => said.length < 200)).toEqual([]);
  });
}
