/** Draws the questions of a quiz from the question bank. */
import { type BankQuestion, instantiate } from './local-bank.ts';
import { shuffledIndexes } from './shuffle.ts';

export const MODULE_QUIZ_SIZE = 10;
export const MIXED_QUIZ_SIZE = 12;
export const CORE_QUIZ_SIZE = 8;

/** Draws up to `size` questions and returns their keys. At most a third of them are also asked within the lessons. */
export function drawQuiz(bank: readonly BankQuestion[], seed: number, size: number): readonly string[] {
  const mixed = shuffledIndexes(bank.length, seed).flatMap((at) => bank[at] ?? []);
  const fresh = mixed.filter(({ isInLesson }) => !isInLesson);
  const repeatsMax = Math.floor(Math.min(size / 3, fresh.length / 2));
  const repeats = mixed.filter(({ isInLesson }) => isInLesson).slice(0, repeatsMax);
  return mixed
    .filter((question) => !question.isInLesson || repeats.includes(question))
    .slice(0, size)
    .map((question) => instantiate(question, seed).id);
}
