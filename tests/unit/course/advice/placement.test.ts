import { describe, expect, it } from 'vitest';
import {
  DONT_KNOW,
  drawPlacement,
  gradePlacement,
  isGuessed,
  RIGHT_NEEDED,
} from '#course/advice/placement.ts';
import { hasReadAll } from '#course/progress/standing.ts';
import { summarize } from '#course/progress/summary.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { startRound } from '#course/quiz/round.ts';
import { parseRound } from '#course/quiz/saved-round.ts';
import { textSeed } from '#simulator/kernel/random.ts';
import { COURSE, LESSONS, PLACEMENT_QUESTIONS } from '#site/course/course-map.ts';
import { placementModules } from '#site/quizzes/placement.ts';
import { testSeeds } from '../../../seed.ts';
import {
  answerCorrectly,
  bank,
  MODULES,
  placementResultFor,
  questions,
  recordOf,
  takePlacement,
} from './learners.ts';

const choose = (option: number) => ({ kind: 'choice', chosen: [option] });
const lessonsOf = (id: string) => MODULES.find((module) => module.id === id).lessons;

describe('the placement questions', () => {
  it('cover each lesson that lists some, include calculations, and have at most 51 words on average', () => {
    const listed = bank
      .filter(({ id }) => PLACEMENT_QUESTIONS.includes(id))
      .map(({ variants }) => variants[0].lesson);
    const byModule = COURSE.map(({ lessons }) =>
      listed.filter((lesson) => lessons.some(({ id }) => id === lesson)),
    )
      .filter(({ length }) => length >= RIGHT_NEEDED)
      .map((lessons) => [...new Set(lessons)]);
    const tested = byModule.flat();
    const count = byModule.reduce((sum, { length }) => sum + Math.max(RIGHT_NEEDED, length), 0);
    for (const seed of testSeeds(50)) {
      const asked = drawPlacement(bank, MODULES, seed).map((key) => questions.get(key));
      expect(asked).toHaveLength(count);
      expect(new Set(asked.map(({ lesson }) => lesson))).toEqual(new Set(tested));
      expect(asked.filter(({ lesson }) => /L2\.[123]/.test(lesson)).map(({ type }) => type)).toEqual(
        Array(3).fill('numeric'),
      );
      const texts = asked.flatMap(({ question, options = [] }) => [
        question,
        ...options.map(({ text }) => text),
      ]);
      expect(texts.join(' ').split(' ').length / asked.length).toBeLessThanOrEqual(51);
    }
  });

  it('are all new in a second test', () => {
    const first = drawPlacement(bank, MODULES, 1);
    const second = drawPlacement(bank, MODULES, 2, first).map(idOfKey);
    expect(first.filter((key) => second.includes(idOfKey(key)))).toEqual([]);
  });

  it.each([
    ['M99-Q1', 'M99-Q1 is not in content/quizzes/'],
    ['M1-Q3', 'M1-Q3 must be of type single'],
  ])('cannot include %s', (id, problem) => {
    expect(() => placementModules(COURSE, [id], bank)).toThrow(problem);
  });
});

describe('the placement result', () => {
  it('skips the lessons of known modules, and no others', () => {
    expect(placementResultFor('M1', 'M10').skipped).toEqual([...lessonsOf('M1'), ...lessonsOf('M10')]);
    expect(placementResultFor()).toMatchObject({ skipped: [], wrong: [], right: [] });
  });

  it('never skips a lesson that was missed or not asked about', () => {
    for (const seed of testSeeds(50)) {
      const { right, unknown, skipped } = takePlacement(
        (question) => (textSeed(`${question.id} ${seed}`) % 5 ? answerCorrectly(question) : DONT_KNOW),
        seed,
      );
      expect(skipped.length).toBeGreaterThan(0);
      expect(right.map((key) => questions.get(key).lesson)).toEqual(expect.arrayContaining([...skipped]));
      expect(unknown.filter((key) => skipped.includes(questions.get(key).lesson))).toEqual([]);
    }
  });

  it('skips only what a shorter test, begun in an earlier version, asked about', () => {
    const keys = drawPlacement(bank, MODULES, 1).filter((key) => /L4\.[124]/.test(questions.get(key).lesson));
    const given = Object.fromEntries(keys.map((key) => [key, answerCorrectly(questions.get(key))]));
    const round = { ...startRound(keys, 1), at: keys.length, given };
    const result = gradePlacement(round, questions, MODULES, 1);
    expect(result.skipped).toEqual(['L4.1', 'L4.2', 'L4.4']);
    expect(parseRound(result.round)).toEqual({ kind: 'found', round });
  });

  it('does not treat an expert with a few mistakes as guessing', () => {
    let count = 0;
    const result = takePlacement((question) =>
      question.options && count++ < 6
        ? choose(question.options.findIndex(({ right }) => !right))
        : answerCorrectly(question),
    );
    expect(isGuessed(result)).toBe(false);
    expect(result.skipped).toEqual(expect.arrayContaining(lessonsOf('M7')));
  });

  it('does not affect the data reported to an LMS', () => {
    const record = recordOf([['placement', 'result', takePlacement(answerCorrectly)]]);
    expect(LESSONS.filter(({ id }) => hasReadAll(record, [[{ id }]]))).toEqual([]);
    expect(summarize(record)).toBe('{}');
  });
});
