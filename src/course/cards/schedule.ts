/** Schedules flash card reviews. FSRS sets the interval in days; a failed card is repeated after a few minutes. */
import { type Card, createEmptyCard, fsrs, type Grade } from 'ts-fsrs';
import { daysBetween, midnight } from './days.ts';

export type { Grade } from 'ts-fsrs';

/** The FSRS grades, from Again (1) to Easy (4). */
export const GRADES: readonly Grade[] = [1, 2, 3, 4];

/** A card's FSRS review state. Times are milliseconds since 1970. */
export interface CardHistory extends Omit<Card, 'due' | 'last_review'> {
  /** Time of the first answer. */
  readonly begun: number;
  /** Time of the next review. For a later day, this is the midnight that begins it. */
  readonly due: number;
  readonly last_review: number;
  /** Days between the last two answers. The record's format requires it. */
  readonly elapsed_days: number;
}

const AGAIN_MS = 10 * 60_000;
const INTERVAL_MAX_DAYS = 365;

/**
 * This is FSRS-6, because FSRS-7 would need each card's earlier answers, which are not stored. Without learning steps
 * it schedules in whole days, so a card that was known is done for the day.
 */
const scheduler = fsrs({ learning_steps: [], relearning_steps: [] });

/** Returns the card's history after an answer. Pass `undefined` for a new card. */
export function withGrade(history: CardHistory | undefined, grade: Grade, nowMs: number): CardHistory {
  // Times from before the clock was set back count as now.
  const before = history && { ...history, last_review: Math.min(history.last_review, nowMs) };
  const { card } = scheduler.next(before ?? createEmptyCard(nowMs), nowMs, grade);
  const days = Math.min(card.scheduled_days, INTERVAL_MAX_DAYS);
  return {
    ...card,
    scheduled_days: days,
    elapsed_days: before ? daysBetween(before.last_review, nowMs) : 0,
    begun: Math.min(history?.begun ?? nowMs, nowMs),
    // A card failed shortly before midnight is due with the next day's cards.
    due: grade === 1 ? Math.min(nowMs + AGAIN_MS, midnight(nowMs, 1)) : midnight(nowMs, days),
    last_review: nowMs,
  };
}
