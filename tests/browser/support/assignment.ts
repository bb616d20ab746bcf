/** Browser test helpers that act as a trainer or a learner on the English assignment pages. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { byKey } from '#course/quiz/local-bank.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { press } from './buttons.ts';

/** A file in the form that `setInputFiles` accepts. */
export interface SavedFile {
  readonly name: string;
  readonly mimeType: string;
  readonly buffer: Buffer;
}

/**
 * A task to add: the label of its kind, and the values of its drop-downs by label, such as
 * `['Lab', { Lab: 'L7.1' }]`.
 */
type Pick = readonly [kind: string, selects?: Readonly<Record<string, string>>];

async function downloadVia(page: Page, button: Locator): Promise<SavedFile> {
  const [download] = await Promise.all([page.waitForEvent('download'), button.press('Enter')]);
  const buffer = readFileSync(await download.path());
  return { name: download.suggestedFilename(), mimeType: 'application/json', buffer };
}

export const tasksOf = (page: Page): Locator =>
  page.getByRole('list', { name: 'Tasks' }).getByRole('listitem');

/** Fills in an assignment's title and tasks on `/en/trainer/assignment/`. */
export async function compose(page: Page, title: string, picks: readonly Pick[]): Promise<void> {
  const titleField = page.getByLabel('Title', { exact: true });
  await expect(titleField).toBeEnabled();
  await expect(page).not.toHaveURL(/composer=/);
  await titleField.fill(title);
  for (const [kind, selects = {}] of picks) {
    const count = await tasksOf(page).count();
    await page.getByRole('radio', { name: kind, exact: true }).check();
    for (const [name, value] of Object.entries(selects))
      await page.getByRole('combobox', { name, exact: true }).selectOption(value);
    await press(page, 'Add');
    await expect(tasksOf(page)).toHaveCount(count + 1);
  }
}

/** Shares the assignment and returns its link and file. Leaves the dialog open, which has the link "Results". */
export async function share(page: Page): Promise<{ readonly link: string; readonly file: SavedFile }> {
  await press(page, 'Share the assignment');
  const file = await downloadVia(page, page.getByRole('button', { name: 'Save the file' }));
  return { link: await page.getByLabel('Link for learners').inputValue(), file };
}

const plain = (text: string) => text.replaceAll('`', '').replace(/\s+/g, ' ').trim();

async function putInOrder(form: Locator, texts: readonly string[]): Promise<void> {
  const items = form.locator('.quiz-order > li');
  for (const [place, text] of texts.entries()) {
    const from = (await items.allInnerTexts()).findIndex((shown) => plain(shown).includes(plain(text)));
    for (let at = from; at > place; at--) await items.nth(at).getByRole('button').first().press('Enter');
  }
}

async function enterAnswer(form: Locator, question: LocalQuestion, isRight: boolean): Promise<void> {
  const ordered = <T>(parts: readonly T[]) => (isRight ? parts : parts.toReversed());
  if (question.type === 'numeric')
    await form.getByRole('textbox').fill(String(isRight ? question.value : -1));
  else if (question.type === 'order') await putInOrder(form, ordered(question.items.map(({ text }) => text)));
  else if (question.type === 'match')
    for (const [at, { right }] of ordered(question.pairs).entries())
      await form
        .getByRole('combobox')
        .nth(at)
        .selectOption({ label: right.replaceAll('`', '') });
  else {
    const right = question.options.filter((option) => option.right);
    const wrong = question.options.find((option) => !option.right) ?? right[0];
    for (const option of isRight ? right : [wrong])
      await form.locator(`input[value="${question.options.indexOf(option)}"]`).press('Space');
  }
}

/** The questions of the first quiz in an assignment's file. */
export function quizOf({ buffer }: SavedFile): readonly LocalQuestion[] {
  const bank = byKey(localBank('en'));
  const { questions } = JSON.parse(String(buffer)).tasks.find(({ kind }) => kind === 'quiz');
  return questions.map((key: string) => bank.get(key));
}

/** Answers the question that the open quiz shows, and stays at its feedback. */
export async function answerQuestion(page: Page, question: LocalQuestion, isRight: boolean): Promise<void> {
  const form = page.locator('form.question');
  await expect(form.locator('.quiz-question')).toHaveText(plain(question.question));
  await enterAnswer(form, question, isRight);
  await press(form, 'Check answer');
  await expect(form).toHaveAttribute('data-verdict', isRight ? 'right' : 'wrong');
}

/** Answers the open quiz to its end, the first `wrong` questions wrongly, and returns to the assignment. */
export async function answerQuiz(page: Page, questions: readonly LocalQuestion[], wrong = 0): Promise<void> {
  for (const [at, question] of questions.entries()) {
    await answerQuestion(page, question, at >= wrong);
    await press(page, /^(Next question|Show result)$/);
  }
  await page.getByRole('link', { name: 'Continue with the assignment' }).press('Enter');
}

export async function handIn(page: Page, name: string): Promise<SavedFile> {
  await page.getByLabel('Your name').fill(name);
  return downloadVia(page, page.getByRole('button', { name: 'Save the hand-in' }));
}
