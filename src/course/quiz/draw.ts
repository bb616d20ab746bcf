/** Draws the questions of a quiz from the question bank. */
import { type BankQuestion, instantiate } from './local-bank.ts';
import { shuffledIndexes } from './shuffle.ts';

export const MODULE_QUIZ_SIZE = 10;
export const MIXED_QUIZ_SIZE = 12;
export const SHORT_COURSE_QUIZ_SIZE = 8;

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

/** The questions that are taught in one of these lessons. */
export function questionsOn(
  bank: readonly BankQuestion[],
  lessons: readonly string[],
): readonly BankQuestion[] {
  return bank.filter(({ variants }) => lessons.includes(variants[0].lesson));
}

/**
 * Draws up to `size` questions that are spread evenly over the lessons, in their order, and returns their keys. Beyond
 * a third, a question that a lesson also asks is drawn only if its stretch of lessons has no other.
 */
export function drawAcrossLessons(
  bank: readonly BankQuestion[],
  lessons: readonly string[],
  seed: number,
  size: number,
): readonly string[] {
  const pool = questionsOn(bank, lessons);
  const mixed = shuffledIndexes(pool.length, seed).flatMap((at) => pool[at] ?? []);
  const asked = lessons.filter((id) => questionsOn(pool, [id]).length > 0);
  const drawn: BankQuestion[] = [];
  for (let part = 0; part < size; part += 1) {
    const stretch = asked.filter((_, at) => Math.floor((at * size) / asked.length) === part);
    const unused = mixed.filter((question) => !drawn.includes(question));
    const inStretch = questionsOn(unused, stretch);
    const candidates = inStretch.length > 0 ? inStretch : unused;
    const mayRepeat = drawn.filter(({ isInLesson }) => isInLesson).length < Math.floor(size / 3);
    const question = candidates.find(({ isInLesson }) => mayRepeat || !isInLesson) ?? candidates[0];
    if (question) drawn.push(question);
  }
  return lessons.flatMap((id) => questionsOn(drawn, [id])).map((question) => instantiate(question, seed).id);
}
