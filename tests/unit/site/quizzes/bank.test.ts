import { describe, expect, it } from 'vitest';
import { COURSE, LESSONS } from '#site/course/course-map.ts';
import { BANK, questionOf } from '#site/quizzes/bank.ts';

describe('the question bank of the pages', () => {
  it('has questions for every module, each assigned to an existing lesson', () => {
    for (const { slug, id } of COURSE) expect(BANK.get(slug)?.length ?? 0, id).toBeGreaterThanOrEqual(8);
    const known = new Set(LESSONS.map(({ id }) => id));
    const questions = [...BANK.values()].flat();
    expect(questions.filter(({ lesson }) => !known.has(lesson)).map(({ id }) => id)).toEqual([]);
  });

  it('throws an error that names an unknown question', () => {
    expect(() => questionOf('M99-Q1')).toThrow('<Check id="M99-Q1" />');
  });
});
