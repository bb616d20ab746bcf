/** Guessing does not pass the written exam. */
import { describe, expect, it } from 'vitest';
import { gradeOf } from '#course/exam/attempt.ts';
import { shownOrder, shuffledIndexes } from '#course/quiz/shuffle.ts';
import { textSeed } from '#simulator/kernel/random.ts';
import { EXAM_SEEDS, takeExam } from './drawn-exams.ts';

describe('a blind strategy', () => {
  const byLength = (sign: number) => (question) => [
    question.options.indexOf(question.options.toSorted((a, b) => sign * (b.text.length - a.text.length))[0]),
  ];
  const random = (count: number, { id }, seed: number) =>
    shuffledIndexes(count, textSeed(`guess ${id} ${seed}`));

  it.each([
    ['longest', 'de', byLength(1)],
    ['longest', 'en', byLength(1)],
    ['shortest', 'de', byLength(-1)],
    ['shortest', 'en', byLength(-1)],
    ['first', 'en', (question, seed) => shownOrder(question, seed).slice(0, 1)],
    [
      'tick all',
      'en',
      (question, seed) => shownOrder(question, seed).slice(question.type === 'multiple' ? 0 : -1),
    ],
    ['random', 'en', (question, seed) => random(question.options.length, question, seed).slice(0, 1)],
  ])('passes none of 1,000 exams: %s (%s)', (_, lang, choose) => {
    const answerTo = (question, seed: number) => {
      if (question.type === 'numeric')
        return { kind: 'number', typed: String(random(10, question, seed)[0]) };
      if (question.type === 'order')
        return { kind: 'order', order: random(question.items.length, question, seed) };
      if (question.type === 'match')
        return { kind: 'match', rights: random(question.pairs.length, question, seed) };
      return { kind: 'choice', chosen: choose(question, seed) };
    };
    expect(
      EXAM_SEEDS.flatMap((seed, index) =>
        gradeOf(takeExam(lang, index, answerTo))?.isPassed === false ? [] : [seed],
      ),
    ).toEqual([]);
  });
});
