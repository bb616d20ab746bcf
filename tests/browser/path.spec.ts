import { expect } from '@playwright/test';
import { formatRecord, parseRecord } from '../../src/course/record/format.ts';
import { EMPTY_RECORD, readSection, withEntry } from '../../src/course/record/record.ts';
import { CORE_LESSONS } from '../../src/site/course/course-map.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

test('one button leads a learner who began with the quick start through the short course', async ({
  page,
}) => {
  test.setTimeout(180_000);
  const complaints = collectPageErrors(page);
  const record = withEntry(EMPTY_RECORD, 'labs', 'first-hour', { finishedAt: 1, hints: 2, solutions: 3 }, 1);
  await page.goto('/en/about/');
  await page.evaluate((text) => localStorage.setItem('quorate.record /', text), formatRecord(record));
  await page.goto('/en/dual-node/qdevice/');
  await page.goto('/en/progress/');
  await expect(page.locator('.progress-totals li')).toHaveText(['Quick start done finished with help']);
  await expectNoViolations(page);

  const next = page.getByRole('link', { name: /^(Start the short course|Next: )/ });
  for (const { slug } of CORE_LESSONS) {
    await next.press('Enter');
    await page.waitForURL(`**/${slug}/`);
  }
  await next.press('Enter');
  await page.waitForURL('**/en/course/quiz/');
  await expect(page.locator('.quiz-start')).toContainText('8');
  await expectNoViolations(page);
  await expect(page.locator('.site-progress')).toHaveAccessibleName(
    `Progress ${CORE_LESSONS.length} of ${CORE_LESSONS.length}`,
  );
  await expect(page.locator('.path [aria-current]')).toContainText('18 of 18 lessons');

  const stored = parseRecord(await page.evaluate(() => localStorage.getItem('quorate.record /'))).record;
  expect([...readSection(stored, 'required').keys()]).toEqual(['L5.5', 'L7.6', 'L7.5']);

  await page.goto('/en/course/');
  await expect(page.locator('.map-row > a > .read-mark:visible')).toHaveCount(CORE_LESSONS.length);
  await expect(page.locator('.map-row[aria-current]')).toContainText('Recap and quiz');
  await expect(page.getByText('Already experienced')).toBeHidden();
  expect(complaints).toEqual([]);
});

test('a lesson counts once all its questions are answered, rightly or not', async ({ page }) => {
  await page.goto('/en/clustering/live-migration/');
  const tick = page.locator('.agenda [data-lesson="L1.2"] .read-mark');
  for (const check of await page.locator('quorate-check').all()) {
    await expect(tick).toBeHidden();
    await check.getByRole('radio').first().check();
    await check.getByRole('button').click();
  }
  await expect(tick).toBeVisible();
});
