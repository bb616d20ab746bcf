/** Selects the flash cards to review today. */
import { missedCardId } from '../quiz/key.ts';
import { daysBetween, midnight } from './days.ts';
import { isDueToday } from './due.ts';

/** The scheduled cards by id. A missed question has a due date before its first review. */
export type CardSchedule = Readonly<Record<string, { readonly due: number; readonly begun?: number }>>;

/** Default daily limit of new cards. The learner can ask for more. */
export const NEW_CARDS_PER_DAY = 10;

export interface DailyCards {
  /** The cards still to be asked today, the next one first. */
  readonly queue: readonly string[];
  /** How many of them are due. The others are new. */
  readonly due: number;
  /** The number of cards in the deck that were never asked and are not in the queue. */
  readonly unseen: number;
  /** The next day with cards due, in days from today, and their number. Undefined while cards remain today. */
  readonly next: { readonly days: number; readonly count: number } | undefined;
}

/** Counts the new cards, across all decks, that were first answered today. A missed question is due, never new. */
export function countNewCardsToday(schedule: CardSchedule, nowMs: number): number {
  return Object.entries(schedule).filter(
    ([id, { begun = 0 }]) => !id.startsWith(missedCardId('')) && daysBetween(begun, nowMs) === 0,
  ).length;
}

/**
 * Returns today's cards of a deck. `maxNew` is the daily limit of new cards across all decks. A further batch that the
 * learner has begun is completed, so that a reload does not end it.
 */
export function dailyCards(
  deck: readonly string[],
  schedule: CardSchedule,
  nowMs: number,
  maxNew: number = NEW_CARDS_PER_DAY,
): DailyCards {
  const begun = countNewCardsToday(schedule, nowMs);
  const limit = Math.max(maxNew, Math.ceil(begun / NEW_CARDS_PER_DAY) * NEW_CARDS_PER_DAY);
  const queue = queueOf(deck, schedule, nowMs, limit - begun);
  const due = queue.filter((id) => id in schedule).length;
  const unseen = deck.filter((id) => !(id in schedule) && !queue.includes(id)).length;
  return { queue, due, unseen, next: queue.length > 0 ? undefined : nextDay(deck, schedule, nowMs, unseen) };
}

/**
 * Builds the day's queue: due cards, then up to `fresh` new ones, and last the failed cards that are repeated in a
 * few minutes.
 */
function queueOf(
  deck: readonly string[],
  schedule: CardSchedule,
  nowMs: number,
  fresh: number,
): readonly string[] {
  const known = deck
    .flatMap((id) => {
      const { due, begun = 0 } = schedule[id] ?? {};
      return due !== undefined && isDueToday(due, nowMs) ? [{ id, due, begun }] : [];
    })
    // Of cards that are due together, the one learned first comes first, wherever the course has it now.
    .toSorted((a, b) => a.due - b.due || a.begun - b.begun);
  const isDue = known.filter(({ due }) => due <= nowMs).map(({ id }) => id);
  const isLater = known.filter(({ due }) => due > nowMs).map(({ id }) => id);
  return [...isDue, ...deck.filter((id) => !(id in schedule)).slice(0, fresh), ...isLater];
}

function nextDay(
  deck: readonly string[],
  schedule: CardSchedule,
  nowMs: number,
  unseen: number,
): DailyCards['next'] {
  const dues = deck.flatMap((id) => schedule[id]?.due ?? []);
  if (unseen === 0 && dues.length === 0) return undefined;
  const days = unseen > 0 ? 1 : daysBetween(nowMs, Math.min(...dues));
  return { days, count: queueOf(deck, schedule, midnight(nowMs, days), NEW_CARDS_PER_DAY).length };
}
