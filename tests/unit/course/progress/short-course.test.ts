import { expect, it } from 'vitest';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import {
  isShortCourseFinished,
  SHORT_COURSE_QUIZ,
  shortCourseProgress,
} from '#course/progress/short-course.ts';

const lessons = [
  { id: 'L1.1', minutes: 5 },
  { id: 'L5.5', minutes: 7 },
  { id: 'L5.1', minutes: 9 },
];
const CORE = { lessons, quizMinutes: 6 };
const withRead = (record, id: string, atMs: number) => withEntry(record, 'lessons', id, true, atMs);

it('counts the core lessons that are read, and the minutes of those that are neither read nor skipped', () => {
  expect(shortCourseProgress(EMPTY_PROGRESS, CORE).minutesLeft).toBe(27);
  const result = { finishedAt: 1, right: [], wrong: [], unknown: [], skipped: ['L5.1'] };
  const record = withEntry(
    withRead(withRead(EMPTY_PROGRESS, 'L1.1', 1), 'L1.4', 1),
    'placement',
    'result',
    result,
    1,
  );
  expect(shortCourseProgress(record, CORE)).toEqual({
    lessons: { done: 1, total: 3 },
    skipped: 1,
    isQuizPassed: false,
    minutesLeft: 13,
  });
  const taken = withEntry(record, 'scores', SHORT_COURSE_QUIZ, { right: 0, total: 8 }, 1);
  expect(shortCourseProgress(taken, CORE)).toMatchObject({ isQuizPassed: false, minutesLeft: 7 });
  const passed = withEntry(record, 'scores', SHORT_COURSE_QUIZ, { right: 6, total: 8 }, 1);
  expect(shortCourseProgress(passed, CORE).isQuizPassed).toBe(true);
});

it.each([
  [['L1.1', 'L5.5'], 6, true],
  [['L1.1', 'L5.5'], 5, false],
  [['L1.1', 'L1.4'], 8, false],
])('after reading %j and %i right answers of 8, the core is finished: %s', (ids, right, isFinished) => {
  const quizzed = withEntry(EMPTY_PROGRESS, 'scores', SHORT_COURSE_QUIZ, { right, total: 8 }, 1);
  const record = ids.reduce((next, id) => withRead(next, id, 1), quizzed);
  expect(isShortCourseFinished(record, ['L1.1', 'L5.5'])).toBe(isFinished);
});
