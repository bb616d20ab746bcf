import { expect, type Page } from '@playwright/test';
import { parseProgress } from '#course/progress/format.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { shownOrder } from '#course/quiz/shuffle.ts';
import { COURSE, LESSONS, PLACEMENT_QUESTIONS } from '#site/course/course-map.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { placementModules } from '#site/quizzes/placement.ts';
import { expectAccessible } from './support/accessibility.ts';
import { press } from './support/buttons.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';

const KNOWN = placementModules(COURSE, PLACEMENT_QUESTIONS, localBank('en')).filter(({ id }) =>
  ['M0', 'M2'].includes(id),
);
const SKIPPED = KNOWN.flatMap(({ lessons }) => lessons);

/** The keys to press for someone who knows the `KNOWN` modules, and nothing else. */
async function keysOf(page: Page): Promise<string[]> {
  const { record } = parseProgress(await page.evaluate(() => localStorage.getItem('quorate.record /')));
  const { queue, seed } = readEntry(record, 'quizzes', 'placement').round;
  const files = KNOWN.map(async ({ id }) => (await page.request.get(`/en/questions/${id}.json`)).json());
  const questions = byKey((await Promise.all(files)).flat());
  return queue.map((key) => {
    const question = questions.get(key);
    if (!question) return '0';
    if (question.type === 'numeric') return question.value.toFixed(4);
    return String(1 + shownOrder(question, seed).findIndex((one) => question.options[one].right));
  });
}

test('the placement test works by keyboard, survives a reload and moves the start', async ({ page }) => {
  const complaints = collectPageErrors(page);
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('/en/progress/');
  await expect(page.locator('a[data-next-step]')).toHaveAttribute('href', '/en/tour/');
  await page.locator('.path-next').getByRole('link', { name: 'Take the placement test' }).press('Enter');
  const start = page.getByRole('button', { name: 'Start the test' });
  await expect(start).toBeEnabled();
  await start.press('Enter');
  const legend = page.locator('.placement legend');
  await expect(legend).toBeFocused();
  await press(page, 'Answer and continue');
  await expect(page.locator('.question-verdict')).toContainText('Select an answer');
  await expectAccessible(page, 'main');
  await legend.focus();

  const keys = await keysOf(page);
  for (const [at, key] of keys.entries()) {
    if (at === 4) await page.reload();
    await expect(legend).toContainText(`Question ${at + 1} of ${keys.length}`);
    await expect(legend).toBeFocused();
    if (at === keys.indexOf('0')) {
      await page.getByRole('button', { name: /I don.t know/ }).dblclick({ delay: 60 });
      continue;
    }
    if (key.length > 1) await page.keyboard.press('Tab');
    await page.keyboard.type(key);
    if (key !== '0') await page.keyboard.press('Enter');
  }
  await expect(page.getByRole('heading', { name: /^\d+ of \d+ correct$/ })).toBeFocused();
  await expect(page.locator('.quiz-score')).toHaveText(
    `You can skip ${SKIPPED.length} of ${LESSONS.length} lessons.`,
  );
  const next = await page.locator('[data-control=next-step]').innerText();
  expect(next).toBe('Start the short course');
  await expect(page.locator('.placement-parts strong')).toHaveText([
    'Cluster',
    'Availability',
    'ZFS',
    'Failover',
  ]);
  await page.getByText('Your answers and how they count').press('Enter');
  await expect(page.locator('.answer-review summary')).toHaveCount(keys.filter((key) => key === '0').length);
  await page.locator('.answer-review summary').first().press('Enter');
  await expect(page.locator('.answer-review .question')).toBeVisible();
  await expectAccessible(page, 'main');

  await page.goto('/en/progress/');
  await expect(page.getByRole('main').getByRole('link', { name: /placement test/ })).toBeVisible();
  await expect(page.getByText('Already experienced')).toBeHidden();
  await expect(page.locator('[data-list=repeat]')).toHaveCount(0);
  await expect(page.locator('a[data-next-step]')).toHaveText(next);
  await expect(page.locator('[data-total=lessons]')).toHaveCount(0);
  await expectAccessible(page, 'main');
  await page.goto('/en/');
  await expect(page.locator('a[data-next-step]')).toHaveText(next);
  await expect(page.locator('.path [data-stop=core]')).toContainText(/min left · you can skip \d+/);
  await page.goto('/en/exam/final/');
  await expect(page.locator('.exam-coverage')).toContainText(`lets you skip ${SKIPPED.length} more`);
  const unskipped = LESSONS.find(({ id, core }) => core && !SKIPPED.includes(id));
  await expect(page.locator('.exam-coverage a')).toContainText(unskipped.title.en);
  await page.goto('/en/getting-started/');
  await expect(page.locator('.agenda .skip-mark:not([hidden])')).toHaveCount(SKIPPED.length);
  await expect(page.locator('.agenda .read-mark:not([hidden])')).toHaveCount(0);
  expect(complaints).toEqual([]);
});
