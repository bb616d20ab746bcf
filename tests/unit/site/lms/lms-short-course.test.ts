import { describe, expect, it } from 'vitest';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { LESSONS as ALL_LESSONS, COURSE, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { moduleOutline } from '#site/course/progress-outline.ts';
import { improvedResultValues } from '#site/lms/result.ts';
import { graded, LESSONS, lms, read, SCORE, STATUS } from './test-lms.ts';

const withQuiz = (record, right, quiz = SHORT_COURSE_QUIZ) =>
  withEntry(record, 'scores', quiz, { right, total: 8 }, 1);

describe("the short course's result", () => {
  it.each([
    [2, undefined, 'incomplete', undefined],
    [2, 0, 'incomplete', undefined],
    [2, 5, 'incomplete', undefined],
    [1, 8, 'incomplete', undefined],
    [2, 6, 'passed', '75'],
    [2, 8, 'passed', '100'],
  ])('with %i of 2 lessons and %s right answers is %s with %s', async (count, right, status, score) => {
    const record = read(...LESSONS.slice(0, count));
    const result = await lms('short-course').resultOf(right === undefined ? record : withQuiz(record, right));
    expect(result).toEqual([status, score]);
  });

  it('ignores the exam and other quizzes', async () => {
    const record = withQuiz(graded(95, true, read(...LESSONS)), 8, 'mixed');
    expect(await lms('short-course').resultOf(record)).toEqual(['incomplete', undefined]);
  });

  it('rises with a better quiz, and stays after a reset', async () => {
    const { resultOf } = lms('short-course');
    await resultOf(withQuiz(read(...LESSONS), 6));
    for (const record of [withQuiz(read(...LESSONS), 7), EMPTY_PROGRESS, withQuiz(read(...LESSONS), 6)])
      expect(await resultOf(record)).toEqual(['passed', '87.5']);
  });

  it('does not count in a package with another rule', async () => {
    const record = withQuiz(read(...LESSONS), 8);
    expect(await lms('exam').resultOf(record)).toEqual(['incomplete', undefined]);
    expect(await lms('reading').resultOf(record)).toEqual(['completed', undefined]);
  });

  it('survives in the suspend data when the whole course is done', () => {
    const lab = {
      finishedAt: 1_800_000_000_000,
      hints: 10,
      solutions: 10,
      undos: 10,
      resets: 10,
      retries: 10,
    };
    let record = graded(95, true, read(...ALL_LESSONS.map(({ id }) => id)));
    for (const { slug, lessons } of COURSE.map(moduleOutline)) {
      record = withQuiz(record, 8, slug);
      for (const { id } of lessons.flatMap(({ labs }) => labs))
        record = withEntry(record, 'labs', id, lab, 1);
    }
    const restored = withSummary(EMPTY_PROGRESS, summarize(withQuiz(record, 7)));
    const values = improvedResultValues(
      restored,
      { completion: 'short-course', lessons: [SHORT_COURSE_LESSONS] },
      () => '',
    );
    expect(values).toMatchObject({ [STATUS]: 'passed', [SCORE]: '87.5' });
  });
});
