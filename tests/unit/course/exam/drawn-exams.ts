/** A thousand written exams for the tests to share. */
import { startAttempt, submitWritten } from '#course/exam/attempt.ts';
import { drawExam } from '#course/exam/draw.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { testSeeds } from '../../../seed.ts';

export const BANKS = { de: localBank('de'), en: localBank('en') };
export const QUESTIONS = { de: byKey(BANKS.de), en: byKey(BANKS.en) };
export const EXAM_SEEDS = testSeeds(1000);
export const EXAMS = EXAM_SEEDS.map((seed) => drawExam(BANKS.en, seed));

export function takeExam(lang: 'de' | 'en', index: number, answerTo) {
  const [keys, seed] = [EXAMS[index], EXAM_SEEDS[index]];
  const answers = Object.fromEntries(keys.map((key) => [key, answerTo(QUESTIONS[lang].get(key), seed)]));
  return submitWritten({ ...startAttempt(keys, seed, 1), answers }, QUESTIONS[lang], 2);
}
