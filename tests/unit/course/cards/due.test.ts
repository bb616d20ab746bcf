import { describe, expect, it } from 'vitest';
import { midnight } from '#course/cards/days.ts';
import { dueCards } from '#course/cards/due.ts';
import { withGrade } from '#course/cards/schedule.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';

const NOON = new Date(2026, 11, 24, 12).getTime();

function due(cards, nowMs = NOON) {
  const record = Object.entries(cards).reduce(
    (next, [id, card]) => withEntry(next, 'cards', id, card, 1),
    EMPTY_PROGRESS,
  );
  return dueCards(record, nowMs).map(([id]) => id);
}

describe('the due cards', () => {
  it('are those of today, not of tomorrow, and the longest due comes first', () => {
    const tomorrow = midnight(NOON, 1);
    expect(due({ b: { due: tomorrow - 1 }, a: { due: 5 }, c: { due: tomorrow } })).toEqual(['a', 'b']);
  });

  it('come in the order in which they were learned, if they are due together', () => {
    expect(due({ a: { due: NOON, begun: 2 }, b: { due: NOON, begun: 1 } })).toEqual(['b', 'a']);
  });
});

describe.each([3, 30, 400])('after the clock was %i days ahead', (days) => {
  const aheadMs = midnight(NOON, days) + 1000;

  it('a card rated then is due, and gets a real date with its next rating', () => {
    const rated = withGrade(undefined, 3, aheadMs);
    const again = { a: withGrade(rated, 2, NOON) };
    expect([due({ a: rated }), due(again), due(again, midnight(NOON, 7))]).toEqual([['a'], [], ['a']]);
  });

  it('the questions missed then are due', () => {
    const known = withGrade(undefined, 1, NOON - 1000);
    expect(due({ a: { key: 'a', due: aheadMs }, b: { ...known, key: 'b', due: aheadMs } })).toEqual([
      'a',
      'b',
    ]);
  });
});
