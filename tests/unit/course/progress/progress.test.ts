import { expect, it } from 'vitest';
import { isQuizPassed, passMark } from '#course/progress/progress.ts';

it('states as the pass mark the lowest score that passes', () => {
  expect(passMark(8)).toBe(6);
  for (let total = 1; total <= 40; total++) {
    const right = passMark(total);
    expect([isQuizPassed({ right, total }), isQuizPassed({ right: right - 1, total })]).toEqual([
      true,
      false,
    ]);
  }
});
