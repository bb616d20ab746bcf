import { expect, test } from '@playwright/test';
import { formatRecord } from '../../src/course/record/format.ts';
import { EMPTY_RECORD, withEntry } from '../../src/course/record/record.ts';
import { COURSE } from '../../src/site/course/course-map.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';

test('one button leads from the finished first hour through module 0 into module 1', async ({ page }) => {
  const complaints = collectPageErrors(page);
  const record = withEntry(EMPTY_RECORD, 'labs', 'first-hour', { finishedAt: 1, hints: 2, solutions: 3 }, 1);
  await page.goto('/en/about/');
  await page.evaluate((text) => localStorage.setItem('quorate.record /', text), formatRecord(record));
  await page.goto('/en/dual-node/qdevice/');
  await page.goto('/en/progress/');
  await expect(page.locator('.progress-totals li')).toHaveText(['The first hour done finished with help']);
  // The finished first hour counts as one more module.
  const percent = Math.floor(100 / (COURSE.length + 1));
  await expect(page.locator('.next-step')).toContainText(`${percent} % of the course done`);
  await expect(page.locator('.progress-modules > li')).toHaveCount(COURSE.length);
  await expectNoViolations(page);

  const next = page.getByRole('link', { name: /^Continue: / });
  for (const slug of [...COURSE[0].lessons.map((lesson) => lesson.slug), 'quiz']) {
    await next.press('Enter');
    await page.waitForURL(`**/en/getting-started/${slug}/`);
    await expect(page.locator('main a[href*="first-hour"]')).toHaveCount(0);
  }
  await page.getByRole('link', { name: 'Skip the quiz' }).press('Enter');
  await page.waitForURL('**/en/clustering/what-a-cluster-is/');
  await next.press('Enter');
  await page.waitForURL('**/en/clustering/live-migration/');
  await page.goto('/en/');
  await expect(next).toHaveText('Continue: 1.2 Live migration');
  expect(complaints).toEqual([]);
});
