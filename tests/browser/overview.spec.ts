/** Tests the course overview, the course's sidebar, and what a returning learner sees. */
import { expect, type Page } from '@playwright/test';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, type SavedProgress, withEntry } from '#course/progress/saved-progress.ts';
import { LESSONS, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { test } from './support/test.ts';

const FIRST_MODULE = SHORT_COURSE_LESSONS.filter(({ id }) => id.startsWith('L1.'));
const AFTER_BUILD_A_CLUSTER = withEntry(
  EMPTY_PROGRESS,
  'labs',
  'first-hour',
  { finishedAt: 1, hints: 2, solutions: 3 },
  1,
);
const AFTER_FIRST_MODULE = FIRST_MODULE.reduce(
  (record, { id }, index) => withEntry(withEntry(record, 'visits', id, 1, 1), 'lessons', id, true, 2 + index),
  AFTER_BUILD_A_CLUSTER,
);

async function store(page: Page, record: SavedProgress): Promise<void> {
  await page.addInitScript((text) => localStorage.setItem('quorate.record /', text), formatProgress(record));
}

const sum = (texts: readonly string[]): number =>
  texts.reduce((all, text) => all + Number.parseInt(text, 10), 0);

test('the overview shows the core, folds the rest and adds up the minutes', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('/course/');
  const main = page.getByRole('main');
  await expect(main.locator('.map-row > a:visible')).toContainText([
    ...SHORT_COURSE_LESSONS.map(({ title }) => title.de),
    /quiz/i,
  ]);
  await expect(main.locator('li.map-row:visible')).toHaveCount(SHORT_COURSE_LESSONS.length + 1);
  await expect(main.locator('.map-row > a:not([data-section])')).toHaveCount(LESSONS.length);
  await expect(main.locator('.map-mark:visible', { hasText: /\d/ })).toHaveText(
    SHORT_COURSE_LESSONS.map((_, at) => String(at + 1)),
  );
  const minutes = sum(await main.locator('.map-row > .num:visible').allInnerTexts());
  await expect(main.locator('[data-stop=core]')).toContainText(`${minutes} min`);
  await expect(main.locator('.button-primary')).toHaveAttribute('href', '/tour/');

  await main.locator('summary').first().press('Enter');
  await expect(main.locator('#part-1 [data-section=scores]:visible')).toHaveAccessibleName('Quiz: Cluster');
  await expectNoSidewaysScroll(page);
  await expectNoViolations(page, { within: '#part-1' });
});

test('all pages that show a learner’s progress agree on their counts', async ({ page }) => {
  await store(
    page,
    withEntry(
      withEntry(AFTER_FIRST_MODULE, 'lessons', 'L0.1', true, 9),
      'labs',
      'LAB-01',
      { finishedAt: 1, hints: 0, solutions: 0 },
      9,
    ),
  );
  const done = FIRST_MODULE.length + 1;
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/en/course/');
  await expect(page.locator('a[data-next-step]')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('a[data-next-step]')).toContainText(
    SHORT_COURSE_LESSONS[FIRST_MODULE.length].title.en,
  );
  await expect(page.locator('[data-growing] text:visible')).toHaveText(['PMX2', 'PMX1']);
  await expect(page.locator('[data-growing] figcaption')).toContainText('gives each server a ZFS mirror');
  await expect(page.locator('.map-row > a:not([data-section]) > .read-mark:not([hidden])')).toHaveCount(done);
  const open = page.locator('.map-row:visible:has(> a > .read-mark[hidden]) > .num');
  await expect(page.locator('[data-stop=core] [data-core]')).toContainText(
    `${FIRST_MODULE.length} of ${SHORT_COURSE_LESSONS.length} lessons · ${sum(await open.allInnerTexts())} min left`,
  );
  await expect(page.locator('.map-row[aria-current]')).toContainText(
    SHORT_COURSE_LESSONS[FIRST_MODULE.length].title.en,
  );
  const labs = await page.locator('.map-labs a').count();
  await page.goto('/en/labs/');
  await expect(page.locator('.map-row:visible')).toHaveCount(labs);
  const guides = await page.locator('details .map-row').count();
  await expect(page.getByRole('main')).toContainText(
    `The lessons include ${labs} labs. Another ${guides} labs`,
  );
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/en/about/');
  await expect(page.locator('.agenda summary:has(.module-mark:visible)')).toHaveText([/Cluster/]);
  await page.goto('/en/progress/');
  await expect(page.locator('[data-total=labs]')).toHaveText(
    `Labs 1 of ${labs} Labs in the guides: 0 of ${guides}`,
  );
  await expect(page.locator('.progress-totals')).toContainText('Build a cluster done finished with help');
  await expect(page.locator('[data-total=lessons]')).toContainText(`${done} of ${LESSONS.length}`);
  await page.goto('/en/exam/final/');
  await expect(page.locator('.exam-coverage')).toContainText(`${done} of ${LESSONS.length} lessons`);
});
