import { expect, test } from '@playwright/test';
import { formatRecord, parseRecord } from '../../src/course/record/format.ts';
import { EMPTY_RECORD, readSection, withEntry } from '../../src/course/record/record.ts';
import { CORE_LESSONS, COURSE } from '../../src/site/course/course-map.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';

test('one button leads from the finished first hour through the core to the deeper lessons', async ({
  page,
}) => {
  test.setTimeout(180_000);
  const complaints = collectPageErrors(page);
  const record = withEntry(EMPTY_RECORD, 'labs', 'first-hour', { finishedAt: 1, hints: 2, solutions: 3 }, 1);
  await page.goto('/en/about/');
  await page.evaluate((text) => localStorage.setItem('quorate.record /', text), formatRecord(record));
  await page.goto('/en/dual-node/qdevice/');
  await page.goto('/en/progress/');
  await expect(page.locator('.progress-totals li')).toHaveText(['The first hour done finished with help']);
  // The finished first hour counts as one more module.
  const percent = Math.floor(100 / (COURSE.length + 1));
  await expect(page.locator('.next-step')).toContainText(`${percent} % of the whole course done`);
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
  await page.getByRole('link', { name: 'Skip the quiz' }).press('Enter');
  await page.waitForURL('**/en/clustering/central-management/');

  const stored = parseRecord(await page.evaluate(() => localStorage.getItem('quorate.record /'))).record;
  expect([...readSection(stored, 'required').keys()]).toEqual(['L5.5', 'L7.5']);
  expect(complaints).toEqual([]);
});
