/** Short journeys that every way of hosting must support. Each starts on its page, and none depends on the language. */
import { expect, type Frame, type Page } from '@playwright/test';
import { RETRY_AFTER_MS } from '#tools/browser/time-limits.ts';

type View = Page | Frame;

export const LESSON = 'clustering/quorum/';
export const LAB = 'labs/l0-1/';
export const QUIZ = 'availability/quiz/';
export const PRACTICE = 'practice/';
export const DECK = 'presenter/deck/';

const keyboardOf = (view: View) => ('page' in view ? view.page() : view).keyboard;

async function runVersionCommand(view: View): Promise<void> {
  const screen = view.locator('.xterm-rows:visible');
  await expect(screen).toContainText('root@');
  await view.locator('.xterm-screen:visible').click();
  await keyboardOf(view).type('pveversion\n');
  await expect(screen).toContainText('pve-manager/');
}

export async function useLessonTerminal(view: View): Promise<void> {
  await view.locator('quorate-command button:visible').first().click();
  await runVersionCommand(view);
}

/**
 * Completes the lab's first step, which asks for the version that `pveversion` prints. The full terminal replaces the
 * plain one after that command.
 */
export async function doLabStep(view: View): Promise<void> {
  await view.locator('.term-entry input').fill('pveversion');
  await keyboardOf(view).press('Enter');
  await expect(view.locator('.xterm-rows:visible')).toContainText('pve-manager/');
  await view.getByRole('radio', { name: /^\d+\.\d+\.\d+$/ }).check();
  await view.locator('.guide [type=submit]').click();
  await view.locator('.lab-next').click();
  await expect(view.locator('.guide-steps > button')).toContainText('2');
}

export async function answerQuestion(view: View): Promise<void> {
  const quiz = view.locator('.quiz');
  await quiz.locator('.quiz-start button').click();
  await expect(quiz.locator('legend').first()).toBeVisible();
  for (const option of (await quiz.locator('input:is([type=radio], [type=checkbox])').all()).slice(0, 1))
    await option.check();
  for (const field of await quiz.getByRole('textbox').all()) await field.fill('1');
  for (const [index, select] of (await quiz.locator('select').all()).entries())
    await select.selectOption({ index: index + 1 });
  await quiz.locator('button[type=submit]').click();
  // A click at once on the same spot would count as a double click.
  await quiz.locator('button[type=button].button-primary').press('Enter');
  await expect(
    quiz.locator('.question-steps i:nth-child(2)[data-reached], .quiz-result-title'),
  ).toBeVisible();
}

/** Answers the first question of a newcomer's round. Its cases and its drawing are downloaded on demand. */
export async function answerPictureQuestion(view: View): Promise<void> {
  await view.locator('[data-ready=true] .practice-start > button').click();
  await view.locator('.picture-question input').first().check();
  await view.locator('.question-screen button[type=submit]').click();
  await expect(view.locator('.picture-headline .picture-result')).toBeVisible();
}

/** Searches for a word and opens the first hit. */
export async function search(view: View): Promise<void> {
  await view.locator('.search-open').click();
  await view.getByRole('searchbox').fill('ashift');
  await view.locator('.search-results a').first().click();
  await expect(view.locator('.search-results a')).toHaveCount(0);
  await expect(view.locator('main')).toContainText('ashift');
}

export async function turnSlide(view: View): Promise<void> {
  const current = view.locator('.slide[data-place="current"]');
  await expect(current).toBeVisible();
  const first = await current.getAttribute('id');
  await expect(async () => {
    await keyboardOf(view).press('PageDown');
    await expect(current).not.toHaveAttribute('id', first ?? '', { timeout: RETRY_AFTER_MS });
  }).toPass();
}
