import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { midnight } from '../../../../src/course/cards/days.ts';
import { cardsDue, scheduleOf } from '../../../../src/course/cards/due.ts';
import { parseCardHistory } from '../../../../src/course/cards/saved-cards.ts';
import { GRADES, type Grade, withGrade } from '../../../../src/course/cards/schedule.ts';
import { type CardSchedule, dailyCards } from '../../../../src/course/cards/today.ts';
import { EMPTY_RECORD, withEntry } from '../../../../src/course/record/record.ts';
import { type CardFace, deckOf } from '../../../../src/widgets/study/cards/model.ts';

const NOON = new Date(2026, 11, 24, 12).getTime();
const MISSED = Array.from({ length: 9 }, (_, at) => `question/M1-Q${at}`);
const DECK = [...MISSED, ...Array.from({ length: 25 }, (_, at) => `term/${at}`)];
const START: CardSchedule = Object.fromEntries(MISSED.map((id) => [id, { due: NOON }]));

const recordOf = (schedule: CardSchedule) =>
  Object.entries(schedule).reduce(
    (record, [id, card]) => withEntry(record, 'cards', id, card, 1),
    EMPTY_RECORD,
  );

function rateNext(schedule: CardSchedule, grade: Grade, maxNew?: number): CardSchedule {
  const [id] = dailyCards(DECK, schedule, NOON, maxNew).queue;
  return id ? { ...schedule, [id]: withGrade(parseCardHistory(schedule[id]), grade, NOON) } : schedule;
}

describe('the number of cards left', () => {
  it('falls by one for each known card, and its due part is what the other pages count', () => {
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...GRADES), { minLength: 19, maxLength: 40 }), (grades) => {
        let schedule = START;
        let left = 19;
        for (const grade of grades) {
          const { queue, due } = dailyCards(DECK, schedule, NOON);
          expect(queue).toHaveLength(left);
          expect(due).toBe(cardsDue(recordOf(schedule), NOON));
          schedule = rateNext(schedule, grade);
          if (grade > 1 && left > 0) left--;
        }
      }),
      { numRuns: 20 },
    );
  });

  it('keeps a further batch of new cards after a reload', () => {
    let schedule = START;
    for (let count = 0; count < 22; count++) schedule = rateNext(schedule, 3, 20);
    expect(dailyCards(DECK, schedule, NOON).queue).toHaveLength(7);
  });
});

describe.each([3, 30, 400])('after the clock was %i days ahead', (days) => {
  const aheadMs = midnight(NOON, days) + 1000;
  const rated = Object.fromEntries(DECK.slice(9, 19).map((id) => [id, withGrade(undefined, 3, aheadMs)]));

  it('the cards rated then are due, leave room for new ones, and get a real date with their next rating', () => {
    let record = recordOf(rated);
    expect(cardsDue(record, NOON)).toBe(10);
    const { queue, due } = dailyCards(DECK, scheduleOf(record, NOON), NOON);
    expect([due, queue.length]).toEqual([10, 20]);
    for (const [id, card] of Object.entries(rated))
      record = withEntry(record, 'cards', id, withGrade(card, 2, NOON), NOON);
    expect([cardsDue(record, NOON), cardsDue(record, midnight(NOON, 7))]).toEqual([0, 10]);
  });

  it('the questions missed then are due', () => {
    const known = withGrade(undefined, 1, NOON - 1000);
    const missed = { a: { key: 'a', due: aheadMs }, b: { ...known, key: 'b', due: aheadMs } };
    expect(cardsDue(recordOf(missed), NOON)).toBe(2);
  });
});

describe('the due cards', () => {
  it('are those of today, not of tomorrow', () => {
    const tomorrow = midnight(NOON, 1);
    expect(cardsDue(recordOf({ a: { due: 5 }, b: { due: tomorrow - 1 }, c: { due: tomorrow } }), NOON)).toBe(
      2,
    );
  });

  it('are in the deck whichever side is chosen for new cards', () => {
    const lesson = { id: '', name: '', href: '' };
    const cards = ['a', 'b'].map(
      (id): CardFace => ({
        id,
        module: 'zfs',
        term: id,
        full: '',
        meaning: '',
        isTwoWay: id === 'a',
        lesson,
      }),
    );
    const deck = deckOf(cards, '', 'term', { 'meaning/a': { due: NOON } });
    expect([...deck.keys()]).toEqual(['term/a', 'meaning/a', 'term/b']);
    expect(deck.get('meaning/a')?.side).toBe('meaning');
    expect([...deckOf(cards, '', 'meaning', {}).keys()]).toEqual(['meaning/a']);
    expect([...deckOf(cards, '', 'meaning', { 'term/b': { due: NOON } }).keys()]).toEqual([
      'meaning/a',
      'term/b',
    ]);
  });
});
