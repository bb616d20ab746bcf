import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { daysBetween } from '#course/cards/days.ts';
import { parseCardHistory } from '#course/cards/saved-cards.ts';
import { type CardHistory, GRADES, type Grade, withGrade } from '#course/cards/schedule.ts';

const NOON = new Date(2026, 11, 24, 12).getTime();
const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

const grades = fc.constantFrom(...GRADES);
/** Grades, each with the time since the previous one. A negative time is a clock that was set back. */
const answers = fc.array(fc.tuple(grades, fc.integer({ min: -2 * DAY, max: 90 * DAY })), { minLength: 1 });

function learn(steps: readonly (readonly [Grade, number])[]): { learned: CardHistory; nowMs: number } {
  let nowMs = NOON;
  let learned: CardHistory | undefined;
  for (const [grade, afterMs] of steps) {
    nowMs += afterMs;
    learned = withGrade(learned, grade, nowMs);
  }
  return { learned: learned ?? withGrade(undefined, 3, nowMs), nowMs };
}

describe('the schedule of a card', () => {
  it('repeats a failed card on the same day, and a known card later the better its grade', () => {
    const days = GRADES.map((grade) => daysBetween(NOON, withGrade(undefined, grade, NOON).due));
    expect(days[0]).toBe(0);
    expect(days[2]).toBeGreaterThanOrEqual(1);
    expect(days[3]).toBeGreaterThan(days[2] ?? 0);
  });

  it('is never sooner for a better grade, and survives serialisation', async () => {
    await fc.assert(
      fc.property(answers, (steps) => {
        const { learned, nowMs } = learn(steps);
        const dues = GRADES.map((grade) => withGrade(learned, grade, nowMs).due);
        expect(dues).toEqual(dues.toSorted((a, b) => a - b));
        expect(parseCardHistory(JSON.parse(JSON.stringify(learned)))).toEqual(learned);
      }),
    );
  });

  it('returns within a year, also after a miss', () => {
    const { learned, nowMs } = learn(Array(12).fill([4, 365 * DAY]));
    const days = GRADES.map((grade) => withGrade(learned, grade, nowMs).scheduled_days);
    expect(Math.max(...days)).toBe(365);
  });

  it('has a longer interval after each correct answer', () => {
    let learned = withGrade(undefined, 3, NOON);
    let before = 0;
    for (let time = 0; time < 5; time++) {
      const wait = daysBetween(learned.last_review, learned.due);
      expect(wait).toBeGreaterThan(before);
      before = wait;
      learned = withGrade(learned, 3, learned.due + 20 * 60 * MINUTE);
    }
  });
});

describe('a stored card', () => {
  it.each([undefined, 'x', { due: NOON }, { ...withGrade(undefined, 3, NOON), stability: -1 }])(
    'is treated as new if its history is unreadable (%j)',
    (stored) => expect(parseCardHistory(stored)).toBeUndefined(),
  );
});
