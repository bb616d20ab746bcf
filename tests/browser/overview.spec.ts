/** Tests the course overview, the course's sidebar, and what a returning learner sees. */
import { expect, type Page } from '@playwright/test';
import { formatRecord } from '../../src/course/record/format.ts';
import { EMPTY_RECORD, type LearnerRecord, withEntry } from '../../src/course/record/record.ts';
import { CORE_LESSONS, LESSONS } from '../../src/site/course/course-map.ts';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { test } from './support/test.ts';

const FIRST_MODULE = CORE_LESSONS.filter(({ id }) => id.startsWith('L1.'));
const AFTER_FIRST_HOUR = withEntry(
  EMPTY_RECORD,
  'labs',
  'first-hour',
  { finishedAt: 1, hints: 0, solutions: 0 },
  1,
);
const AFTER_FIRST_MODULE = FIRST_MODULE.reduce(
  (record, { id }, index) => withEntry(withEntry(record, 'visits', id, 1, 1), 'lessons', id, true, 2 + index),
  AFTER_FIRST_HOUR,
);

async function store(page: Page, record: LearnerRecord): Promise<void> {
  await page.addInitScript((text) => localStorage.setItem('quorate.record /', text), formatRecord(record));
}

const sum = (texts: readonly string[]): number =>
  texts.reduce((all, text) => all + Number.parseInt(text, 10), 0);

for (const { lang, root } of LANGUAGES) {
  test(`the overview shows the core, folds the rest and adds up the minutes (${lang})`, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    await page.goto(`${root}course/`);
    const main = page.getByRole('main');
    await expect(main.locator('.map-row > a:visible')).toContainText([
      ...CORE_LESSONS.map(({ title }) => title[lang]),
      /quiz/i,
    ]);
    await expect(main.locator('.map-row:visible')).toHaveCount(CORE_LESSONS.length + 1);
    await expect(main.locator('.map-row > a:not([data-section])')).toHaveCount(LESSONS.length);
    await expect(main.locator('.map-part:has(svg) h2')).toHaveText([/^1/, /^2/, /^3/, /^4/]);
    const minutes = sum(await main.locator('.map-row > .num:visible').allInnerTexts());
    await expect(main.locator('[data-stop=core]')).toContainText(`${minutes} min`);
    await expect(main).toContainText(new RegExp(`\\b${minutes}\\s(minutes|Minuten)`));
    await expect(main.locator('.button-primary')).toHaveAttribute('href', `${root}tour/`);

    await main.locator('summary').first().press('Enter');
    await expect(main.locator('#part-1 [data-section=scores]:visible')).toHaveAccessibleName('Quiz: Cluster');
    await expectNoSidewaysScroll(page);
    await expectNoViolations(page);
  });
}

test('the sidebar and the overview show the progress through the core', async ({ page }) => {
  await store(page, AFTER_FIRST_MODULE);
  await page.goto('/en/course/');
  const open = page.locator('.map-row:visible:has(> a > .read-mark[hidden]) > .num');
  await expect(open).toHaveCount(CORE_LESSONS.length + 1 - FIRST_MODULE.length);
  await expect(page.locator('.core-heading p')).toHaveText(
    `${FIRST_MODULE.length} of ${CORE_LESSONS.length} lessons · ${sum(await open.allInnerTexts())} min left`,
  );
  await expect(page.locator('.agenda summary:has(.module-mark:visible)')).toHaveText([/1. Cluster/]);
  await expect(page.locator('.button-primary:visible')).toHaveAttribute('href', '/en/availability/formula/');
});

test('passed quizzes of modules keep their ticks, and together tick their part’s quiz', async ({ page }) => {
  const passed = ['clustering', 'raid'];
  await store(
    page,
    passed.reduce((record, id) => withEntry(record, 'scores', id, { right: 9, total: 10 }, 1), EMPTY_RECORD),
  );
  await page.goto('/en/course/');
  await expect(
    page.locator('.map-row:not([hidden]):has(.read-mark:not([hidden])) > a > :first-child'),
  ).toHaveText([
    'Quiz: Cluster',
    'Quiz: Clustering: the benefits',
    'Quiz: Where traditional RAID falls short',
  ]);
  await expect(page.locator('#part-3 summary')).toContainText('· 1 done');
  await expect(page.locator('[data-module-quiz]:not([hidden])')).toHaveCount(passed.length);
});

test('the map, the list of labs, the progress page and the exam agree on their counts', async ({ page }) => {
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
  await page.goto('/en/course/');
  await expect(page.locator('.map-row > a:not([data-section]) > .read-mark:not([hidden])')).toHaveCount(done);
  const labs = await page.locator('.map-labs a').count();
  await page.goto('/en/labs/');
  await expect(page.locator('.map-row:visible')).toHaveCount(labs);
  const guides = await page.locator('details .map-row').count();
  await expect(page.getByRole('main')).toContainText(`The lessons have ${labs} labs. In ${guides} more`);
  await page.goto('/en/progress/');
  await expect(page.locator('[data-total=labs]')).toHaveText(
    `Labs 1 of ${labs} In the guides: 0 of ${guides}`,
  );
  await expect(page.locator('[data-total=lessons]')).toContainText(`${done} of ${LESSONS.length}`);
  await page.goto('/en/exam/final/');
  await expect(page.locator('.exam-coverage')).toContainText(`${done} of ${LESSONS.length} lessons`);
});

test('the landing page gives a returning learner a recap and their due cards', async ({ page }) => {
  await store(page, withEntry(AFTER_FIRST_MODULE, 'cards', 'term:quorum', { due: 1 }, 1));
  await page.goto('/en/');
  await expect(page.locator('.button-primary:visible')).toHaveAttribute('href', '/en/availability/formula/');
  await expect(page.locator('.recap')).toContainText(/You last read “.*Quorum.*”: .{20}/);
  await expect(page.locator('.tour-note')).toBeHidden();
  await page.getByRole('link', { name: 'One flash card is due.' }).click();
  await expect(page).toHaveURL(/\/en\/flash-cards\/$/);
});

test('after the first hour, the bet quotes the measured figures and asks for none', async ({ page }) => {
  await store(
    page,
    withEntry(AFTER_FIRST_HOUR, 'measurements', 'first-hour', { downtimeS: 171, lostS: 47 }, 1),
  );
  await page.goto('/en/getting-started/arriving/');
  const bet = page.locator('#wager');
  await bet.scrollIntoViewIfNeeded();
  await expect(bet.getByRole('row', { name: /quick start/ }).getByRole('cell')).toHaveText([
    /2\smin\s51\ss/,
    /47\ss/,
  ]);
  await expect(bet.getByRole('textbox')).toHaveCount(0);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('"Go deeper" opens by keyboard, and is open on a page within it', async ({ page }) => {
    await page.goto('/en/zfs/checksums/');
    const sidebar = page.locator('.agenda');
    const deeper = sidebar.getByRole('link', { name: 'ZFS in a power cut' });
    await expect(sidebar).toContainText(new RegExp(`${CORE_LESSONS.length} lessons · \\d+\\smin`));
    await expect(deeper).toBeHidden();
    await sidebar.locator('.sidebar-module[open] summary', { hasText: 'Go deeper' }).press('Enter');
    await deeper.click();
    await expect(sidebar.locator('[aria-current]')).toHaveText(/ZFS in a power cut/);
    await expect(deeper).toBeVisible();
  });
});
