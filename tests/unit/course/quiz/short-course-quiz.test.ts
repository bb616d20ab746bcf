import { describe, expect, it } from 'vitest';
import { drawAcrossLessons, questionsOn, SHORT_COURSE_QUIZ_SIZE } from '#course/quiz/draw.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { testSeeds } from '../../../seed.ts';

const bank = localBank('en');
const questions = byKey(bank);
const CORE = SHORT_COURSE_LESSONS.map(({ id }) => id);
const SEEDS = testSeeds(50);

describe('the quiz on the core', () => {
  it('asks about eight different core lessons, in their order and without a long gap', () => {
    const asked = CORE.filter((id) => questionsOn(bank, [id]).length > 0);
    for (const seed of SEEDS) {
      const keys = drawAcrossLessons(bank, CORE, seed, SHORT_COURSE_QUIZ_SIZE);
      const places = keys.map((key) => asked.indexOf(questions.get(key).lesson));
      expect(places.map((at) => Math.floor((at * 8) / asked.length))).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    }
  });

  it('draws the same questions in both languages, and others with another seed', () => {
    expect(drawAcrossLessons(localBank('de'), CORE, 1, 8)).toEqual(drawAcrossLessons(bank, CORE, 1, 8));
    expect(drawAcrossLessons(bank, CORE, 2, 8)).not.toEqual(drawAcrossLessons(bank, CORE, 1, 8));
  });

  it.each([0, 1, 5, 8, 9])('asks no question twice if only %i are left on the core', (count) => {
    const few = questionsOn(bank, CORE).slice(0, count);
    for (const seed of SEEDS) {
      const keys = drawAcrossLessons(few, CORE, seed, 8);
      expect([keys.length, new Set(keys).size]).toEqual([Math.min(count, 8), Math.min(count, 8)]);
    }
  });
});
