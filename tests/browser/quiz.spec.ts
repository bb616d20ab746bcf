import { expect, type Locator, type Page } from '@playwright/test';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { drawQuiz, MODULE_QUIZ_SIZE as SIZE } from '#course/quiz/draw.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { startRound } from '#course/quiz/round.ts';
import { SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { samplesOf } from '../released/samples.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { test } from './support/test.ts';

const QUIZ = 'availability/quiz/';

/** Opens the mixed quiz with a stored round of these questions. */
async function openRound(page: Page, root: string, keys: readonly string[]): Promise<Locator> {
  const stored = JSON.stringify({ version: 1, round: startRound(keys, 1) });
  await page.addInitScript((text) => localStorage.setItem('quorate.quiz.mixed', text), stored);
  await page.goto(`${root}practice/#?quiz=part:0`);
  await expect(quizOf(page).locator('form')).toBeVisible();
  return quizOf(page);
}

const quizOf = (page: Page): Locator => page.locator('.quiz');
const stepsOf = (page: Page): Locator => page.locator('.question-steps').getByRole('img');
const questionText = (quiz: Locator): Promise<string> => quiz.locator('.quiz-question').innerText();

/** Finds the displayed question in the bank by its text. */
async function currentQuestion(page: Page, lang: 'de' | 'en') {
  const words = (await questionText(quizOf(page))).trim();
  const all = [...byKey(localBank(lang, 'M2')).values()];
  const found = all.find(({ question }) => question.replaceAll('`', '') === words);
  if (!found) throw new Error(`no question “${words}” in the bank`);
  return found;
}

/** Steps through a focused list by the first letter. Typing the whole text fails if a key is a second late. */
async function chooseByLetter(select: Locator, wanted: string): Promise<void> {
  const chosen = select.locator('option:checked');
  for (const _ of await select.locator('option').all()) {
    await select.page().keyboard.type(wanted[0]);
    if ((await chosen.and(select.getByText(wanted, { exact: true })).count()) > 0) break;
  }
  await expect(chosen).toHaveText(wanted);
}

/** Answers the focused question by keyboard, correctly or incorrectly. */
async function answerByKeyboard(page: Page, lang: 'de' | 'en', isRight: boolean): Promise<void> {
  const quiz = quizOf(page);
  const question = await currentQuestion(page, lang);
  await expect(quiz.locator('legend')).toBeFocused();
  switch (question.type) {
    case 'numeric':
      await page.keyboard.press('Tab');
      await page.keyboard.type(String(isRight ? question.value : -1).replace('.', lang === 'de' ? ',' : '.'));
      break;
    case 'match':
      for (const [at] of question.pairs.entries()) {
        await page.keyboard.press('Tab');
        const { right } = question.pairs[isRight ? at : (at + 1) % question.pairs.length];
        await chooseByLetter(quiz.locator('.quiz-match select').nth(at), right.replaceAll('`', ''));
      }
      await page.keyboard.press('Tab');
      break;
    case 'order':
      throw new Error('there is no such question in this quiz');
    default:
      for (const [digit, option] of (await quiz.locator('.answer-text').allInnerTexts()).entries()) {
        const chosen = question.options.find(({ text }) => option.endsWith(text.replaceAll('`', '')));
        if (chosen?.right === isRight) {
          await page.keyboard.press(String(digit + 1));
          if (!isRight || question.type !== 'multiple') break;
        }
      }
  }
  await page.keyboard.press('Enter');
  await expect(quiz.locator('form')).toHaveAttribute('data-verdict', isRight ? 'right' : 'wrong');
  await expect(quiz.locator('.quiz-actions button').first()).toBeFocused();
  await expect(quiz.locator('.quiz-actions button').first()).toBeInViewport({ ratio: 1 });
  await expect(quiz.locator('.question-verdict')).toBeInViewport();
}

test('a quiz works by keyboard through a wrong answer, a reload and a retry', async ({ page }) => {
  await page.goto(`/${QUIZ}`);
  const quiz = quizOf(page);
  await expect(quiz.getByRole('button')).toBeEnabled();
  await quiz.getByRole('button').focus();
  await page.keyboard.press('Enter');
  const wrong = await questionText(quiz);
  await answerByKeyboard(page, 'de', false);
  await page.keyboard.press('Enter');
  await answerByKeyboard(page, 'de', true);
  await page.keyboard.press('Enter');
  const third = await questionText(quiz);

  await page.reload();
  await expect(stepsOf(page)).toHaveAccessibleName(`Frage 3 von ${SIZE}`);
  expect(await questionText(quiz)).toBe(third);
  await expect(quiz.locator('legend')).toBeFocused();
  while ((await quiz.locator('form').count()) > 0) {
    await answerByKeyboard(page, 'de', true);
    await page.keyboard.press('Enter');
  }

  await expect(quiz.locator('.quiz-result-title')).toBeFocused();
  await expect(quiz.locator('.quiz-result-title')).toHaveText(`${SIZE - 1} von ${SIZE}`);
  const again = quiz.locator('.quiz-result li a');
  await expect(again).toHaveCount(1);
  const place = new URL((await again.getAttribute('href')) ?? '', page.url());
  expect(await (await page.request.get(place.pathname)).text()).toContain(
    `id="${decodeURIComponent(place.hash).slice(1)}"`,
  );
  await expect(quiz.locator('.quiz-missed')).toContainText(wrong);
  expect(await quiz.innerText()).not.toMatch(/M\d+-Q\d|quorate\./);
  await expect(quiz.locator('.quiz-weakest a')).toHaveAttribute('href', place.pathname);
  await expect(quiz.locator('.button-primary')).toBeInViewport({ ratio: 1 });
  await expect(quiz.locator('.button-primary')).toHaveAttribute('href', '/clustering/what-a-cluster-is/');
  await expect(page.locator('.page-end')).toBeHidden();
  const retry = quiz.getByRole('button', { name: 'Falsche Antworten wiederholen' });
  await retry.press('Enter');
  await expect(quiz.locator('.question-label')).toContainText(/1 von 1$/);
  expect(await questionText(quiz)).toBe(wrong);
  await answerByKeyboard(page, 'de', true);
  await page.keyboard.press('Enter');
  await expect(quiz.locator('.quiz-result-title')).toBeFocused();
  await expect(retry).toHaveCount(0);
});

test('each type of question passes axe and fits 320 px, before and after its answer', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 800 });
  const types = ['M0-Q1@2', 'M0-Q8@2', 'M0-Q7@2', 'M0-Q11', 'M0-Q6@3', 'M7-Q10@2'];
  const quiz = await openRound(page, '/', types);
  for (const state of types) {
    await expectNoViolations(page, { within: '.quiz', state, bothThemes: false });
    await answerAnyhow(quiz);
    await expectNoViolations(page, { within: '.quiz', state });
    await expectNoSidewaysScroll(page);
    await quiz.locator('.quiz-actions button').press('Enter');
  }
  await expect(quiz.locator('.quiz-score')).toBeVisible();
  await expectNoViolations(page, { within: '.quiz', state: 'result' });
});

/** Submits any valid answer. */
async function answerAnyhow(quiz: Locator): Promise<void> {
  const selects = quiz.locator('.quiz-match select');
  const count = await selects.count();
  for (let at = 0; at < count; at++) await selects.nth(at).selectOption(String(at));
  const field = quiz.locator('.question-number input');
  if ((await field.count()) > 0) await field.fill('1');
  const options = quiz.locator('.answer-card input');
  if ((await options.count()) > 0) await options.first().check();
  // The button keeps its place, so two quick clicks would count as a double click.
  await quiz.locator('.quiz-actions button').press('Enter');
  await expect(quiz.locator('form')).toHaveAttribute('data-verdict', /right|wrong/);
}

test('steps are moved by buttons and by dragging', async ({ page }) => {
  const quiz = await openRound(page, '/', ['M8-Q1@2']);
  const steps = quiz.locator('.quiz-order li');
  const words = steps.locator('> span');
  const before = await words.allInnerTexts();
  await steps.nth(1).getByRole('button').first().press('Enter');
  await expect(words.nth(0)).toHaveText(before[1] ?? '');
  await expect(steps.nth(0).getByRole('button').first()).toBeFocused();
  await expect(quiz.getByText(/jetzt an Stelle 1 von 5/)).toBeAttached();
  await steps.last().scrollIntoViewIfNeeded();
  await steps.nth(0).dragTo(steps.nth(3));
  await expect(words.nth(3)).toHaveText(before[1] ?? '');
});

test('pairs are matched by dragging, and browsing one drop-down does not clear another', async ({ page }) => {
  const quiz = await openRound(page, '/', ['M10-Q1@2']);
  const chip = quiz.locator('.quiz-chip').first();
  const words = await chip.innerText();
  await chip.dragTo(quiz.locator('.quiz-match li').nth(2));
  const selects = quiz.locator('.quiz-match select');
  await expect(selects.nth(2).locator('option:checked')).toHaveText(words);
  await selects.nth(0).focus();
  for (let press = 0; press < 5; press++) await page.keyboard.press('ArrowDown');
  await expect(selects.nth(2).locator('option:checked')).toHaveText(words);
});

test('a round saved by an earlier release opens with its questions, and a second tab stays in sync', async ({
  page,
  context,
}) => {
  const { local = {} } = samplesOf('quiz').find(({ name }) => name === 'quiz stages, half done') ?? {};
  await context.addInitScript((items) => Object.assign(localStorage, items), local);
  await page.goto('/en/stages/quiz/');
  await expect(quizOf(page).locator('label:has(:checked)')).toContainText('RAID 6 instead of RAID 1');
  const other = await context.newPage();
  await other.goto('/stages/quiz/');
  await expect(stepsOf(other)).toHaveAccessibleName('Frage 3 von 9');
  await quizOf(page).locator('.button-primary').click();
  await expect(stepsOf(other)).toHaveAccessibleName('Frage 4 von 9');
});

test('a check in a lesson keeps its answer in the other language', async ({ page }) => {
  await page.goto('/en/getting-started/arriving/');
  const check = page.locator('quorate-check').first();
  await check.getByLabel('Only the RPO').check();
  await check.getByRole('button').click();
  await page.goto('/getting-started/arriving/');
  await expect(check.getByLabel('Nur die RPO')).toBeChecked();
  await expect(check).toHaveAttribute('data-verdict', 'wrong');
});

test('the map opens a part’s quiz, whose question and button fit a phone’s screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/course/');
  await page.locator('#part-3 summary').click();
  await page.getByRole('link', { name: 'Quiz: ZFS', exact: true }).click();
  await expect(stepsOf(page)).toHaveAccessibleName('Frage 1 von 8');
  await expect(quizOf(page).locator('legend')).toBeFocused();
  await expect.poll(async () => (await quizOf(page).locator('legend').boundingBox())?.y).toBeLessThan(140);
  await expect(quizOf(page).locator('.button-primary')).toBeInViewport({ ratio: 1 });
  await page.locator('.question-steps button').click();
  await expect(page.getByRole('button', { name: 'ZFS Fortsetzen' })).toBeFocused();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the questions are listed with their solutions', async ({ page }) => {
    await page.goto(`/${QUIZ}`);
    const solutions = page.locator('.quiz-list details');
    expect(await solutions.count()).toBe(SIZE);
    await solutions.first().locator('summary').click();
    await expect(solutions.first().locator('p, li').first()).toBeVisible();
  });
});

test('after the last lesson, the closing quiz finishes the short course', async ({ page }) => {
  const record = SHORT_COURSE_LESSONS.reduce(
    (read, { id }) => withEntry(read, 'lessons', id, true, 1),
    EMPTY_PROGRESS,
  );
  const round = JSON.stringify({ version: 1, round: startRound(drawQuiz(localBank('en', 'M2'), 1, 1), 1) });
  await page.goto('/en/about/');
  await page.evaluate((stored) => Object.assign(localStorage, stored), {
    'quorate.record /': formatProgress(record),
    'quorate.quiz.course': round,
  });
  await page.goto('/en/course/quiz/');
  await expect(page.locator('.core-heading p')).toContainText('quiz not yet passed');
  await answerByKeyboard(page, 'en', true);
  await quizOf(page).getByRole('button', { name: 'Show result' }).click();
  await expect(page.locator('.quiz-score')).toHaveText('You have finished the short course.');
  await expect(page.locator('.core-heading p')).toContainText('finished');
  await expect(page.locator('.quiz .button-primary')).toHaveText(/^Now build a cluster yourself/);
});
