/** Decides which flash cards are due. */
import { readSection, type SavedProgress } from '../progress/saved-progress.ts';
import { midnight } from './days.ts';

/** A failed card that returns in a few minutes is still due today. */
export const isDueToday = (dueMs: number, nowMs: number): boolean => dueMs < midnight(nowMs, 1);

/** A card's times. A missed question has only its `key` and `due` until its first review. */
interface CardTimes {
  readonly key?: string;
  readonly due: number;
  readonly begun?: number;
  readonly last_review?: number;
  readonly scheduled_days?: number;
}

/** Makes a card due at once if it was rated or missed while the clock was ahead, because its real date is unknown. */
export function withPossibleDue<Card extends CardTimes>(card: Card, nowMs: number): Card {
  const { key, due, last_review: ratedAtMs, scheduled_days: days = 0 } = card;
  // The extra day allows for a change of time zone.
  const isPossible =
    ratedAtMs === undefined ? !key : isDueToday(ratedAtMs, nowMs) && due < midnight(ratedAtMs, days + 2);
  return isPossible || due <= nowMs ? card : { ...card, due: nowMs };
}

/** The cards that are due today, by id. Of cards that are due together, the one learned first comes first. */
export function dueCards(record: SavedProgress, nowMs: number): readonly (readonly [string, CardTimes])[] {
  return [...readSection(record, 'cards')]
    .map(([id, card]) => [id, withPossibleDue<CardTimes>(card, nowMs)] as const)
    .filter(([, { due }]) => isDueToday(due, nowMs))
    .toSorted(([, a], [, b]) => a.due - b.due || (a.begun ?? 0) - (b.begun ?? 0));
}
