import { expect } from '@playwright/test';
import { loadExercise } from '#site/exercises/index.ts';
import { courseDocument } from '#tools/handout/pages.ts';
import { showDocument } from '#tools/handout/show-document.ts';
import { clippedElements, PAPER } from '../support/paper.ts';
import { test } from '../support/test.ts';

const SOLUTION = '.check-solution, .lab-answer';

/**
 * Interactive controls, and panes that stay empty without a running cluster. The calculator's class labels and
 * examples, and the fields of a sentence, are printed because they show values.
 */
const SCREEN_ONLY =
  ':is(.button, select, .wb-panes):not(.calc-scale .ruler-class, .calc-card, .field-sentence *)';

/** Runs in the page: lists the links that would be broken in the PDF. */
function deadLinks(): string[] {
  const links = [...document.querySelectorAll('a[href]')].map((link) => link.getAttribute('href') ?? '');
  return links.filter((href) =>
    href.startsWith('#') ? !document.getElementById(href.slice(1)) : !/^https?:/.test(href),
  );
}

// A handout has a host of its own, and a shared tab loses the emulation of print when it changes hosts.
test.use({ viewport: PAPER, sharesContext: false });
test.beforeEach(({ page }) => page.emulateMedia({ media: 'print' }));

test('the printed course has no clipped content or dead links, and ends with the solutions', async ({
  page,
}) => {
  await showDocument(page, courseDocument('de'), { solutions: 'Solutions' });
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

test('the course can be printed without solutions', async ({ page }) => {
  const firstPages = courseDocument('en')
    .split(/(?=<article data-address)/, 10)
    .join('');
  await showDocument(page, firstPages, {});
  await expect(page.locator('.check')).not.toHaveCount(0);
  await expect(page.locator(SOLUTION)).toHaveCount(0);
});
