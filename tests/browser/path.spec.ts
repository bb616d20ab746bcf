import { expect } from '@playwright/test';
import { formatRecord, parseRecord } from '../../src/course/record/format.ts';
import { EMPTY_RECORD, readSection, withEntry } from '../../src/course/record/record.ts';
import { CORE_LESSONS, COURSE } from '../../src/site/course/course-map.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

test('one button leads from the finished first hour through the core to its three ways on', async ({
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
  await expect(page.locator('.progress-modules > li')).toHaveCount(COURSE.length);
  await expectNoViolations(page);

  const next = page.getByRole('link', { name: /^(Continue|Next): / });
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
  await expect(page.locator('.cards a')).toHaveText(['Practise', 'Go deeper', 'Build your own']);

  const stored = parseRecord(await page.evaluate(() => localStorage.getItem('quorate.record /'))).record;
  expect([...readSection(stored, 'required').keys()]).toEqual(['L5.5', 'L7.6', 'L7.5']);

  // The progress page ticks the short course in each module.
  await page.goto('/en/progress/');
  await expect(page.locator('.progress-modules > li').first()).toContainText(/Short course 3\/3\s✓/);
  await expect(page.locator('.progress')).not.toContainText('Already experienced');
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
