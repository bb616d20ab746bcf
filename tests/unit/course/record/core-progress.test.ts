import { describe, expect, it } from 'vitest';
import { CORE_QUIZ, coreCountOnRoute, coreProgress } from '../../../../src/course/record/core-progress.ts';
import { EMPTY_RECORD, withEntry } from '../../../../src/course/record/record.ts';

const lessons = [
  { id: 'L1.1', minutes: 5 },
  { id: 'L5.5', minutes: 7 },
  { id: 'L5.1', minutes: 9 },
];
const CORE = { lessons, quizMinutes: 6 };
const withRead = (record, id: string, atMs: number) => withEntry(record, 'lessons', id, true, atMs);

it('counts the core lessons that are read, and the minutes of those that are neither read nor skipped', () => {
  expect(coreProgress(EMPTY_RECORD, CORE).minutesLeft).toBe(27);
  const result = { finishedAt: 1, right: [], wrong: [], unknown: [], skipped: ['L5.1'] };
  const record = withEntry(
    withRead(withRead(EMPTY_RECORD, 'L1.1', 1), 'L1.4', 1),
    'placement',
    'result',
    result,
    1,
  );
  expect(coreProgress(record, CORE)).toEqual({
    lessons: { done: 1, total: 3 },
    isQuizPassed: false,
    minutesLeft: 13,
  });
  const taken = withEntry(record, 'scores', CORE_QUIZ, { right: 0, total: 8 }, 1);
  expect(coreProgress(taken, CORE)).toMatchObject({ isQuizPassed: false, minutesLeft: 7 });
  const passed = withEntry(record, 'scores', CORE_QUIZ, { right: 6, total: 8 }, 1);
  expect(coreProgress(passed, CORE).isQuizPassed).toBe(true);
});

describe('the route that the header counts', () => {
  const lesson = (id, added = false) => ({ id, added, labs: [] });
  const modules = [{ slug: 'zfs', lessons: [lesson('L5.5', true), lesson('L5.1'), lesson('L5.2')] }];
  const reading = (...ids) => ids.reduce((record, id) => withRead(record, id, 1), EMPTY_RECORD);
  const countOf = (record) => coreCountOnRoute(record, ['L5.5', 'L5.1'], modules)?.done;

  it.each([
    [[], 0],
    [['L5.5'], 1],
    [['L5.5', 'L5.2'], 1],
    [['L5.5', 'L5.1'], 2],
    [['L5.5', 'L5.1', 'L5.2'], undefined],
    [['L5.2'], undefined],
  ])('after reading %j is the core with %s lessons, or else the whole course', (ids, done) => {
    expect(countOf(reading(...ids))).toBe(done);
  });

  it('is the whole course for someone who finished it before a core lesson was added', () => {
    expect(
      countOf(withEntry(reading('L5.1', 'L5.2'), 'scores', 'zfs', { right: 8, total: 8 }, 1)),
    ).toBeUndefined();
  });
});
