/** Decides which flash cards are due, for the cards themselves, the progress page and the landing page. */
import { type LearnerRecord, readSection } from '../record/record.ts';
import { midnight } from './days.ts';

/** A failed card that returns in a few minutes is still due today. */
export const isDueToday = (dueMs: number, nowMs: number): boolean => dueMs < midnight(nowMs, 1);

/** A card's times. A missed question has only its `key` and `due` until its first review. */
interface CardTimes {
  readonly key?: string;
  readonly due: number;
  readonly last_review?: number;
  readonly scheduled_days?: number;
}

/** Makes a card due at once if it was rated or missed while the clock was ahead, because its real date is unknown. */
function withPossibleDue<Card extends CardTimes>(card: Card, nowMs: number): Card {
  const { key, due, last_review: ratedAtMs, scheduled_days: days = 0 } = card;
  // The extra day allows for a change of time zone.
  const isPossible =
    ratedAtMs === undefined ? !key : isDueToday(ratedAtMs, nowMs) && due < midnight(ratedAtMs, days + 2);
  return isPossible || due <= nowMs ? card : { ...card, due: nowMs };
}

/** The scheduled cards by id. */
export function scheduleOf(record: LearnerRecord, nowMs: number): Readonly<Record<string, CardTimes>> {
  const cards = [...readSection(record, 'cards')];
  return Object.fromEntries(cards.map(([id, card]) => [id, withPossibleDue(card, nowMs)]));
}

/** Counts the cards, across all decks, that are due today. */
export function cardsDue(record: LearnerRecord, nowMs: number): number {
  return Object.values(scheduleOf(record, nowMs)).filter(({ due }) => isDueToday(due, nowMs)).length;
}
