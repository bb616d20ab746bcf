/**
 * Reads and writes the current practice round in the learner's saved progress (`record`). After the first pass, a
 * second one retries each missed picture question with its twin: the same picture with one deciding detail changed.
 */
import * as z from 'zod/mini';
import { daysBetween } from '../cards/days.ts';
import { readEntry, type SavedProgress, withEntry, writtenAt } from '../progress/saved-progress.ts';
import type { Round } from '../quiz/round.ts';
import { parseRound, toSavedRound } from '../quiz/saved-round.ts';
import { RATINGS } from './readiness.ts';

const keys = z.readonly(z.array(z.string()).check(z.maxLength(100)));

const detailsSchema = z.object({
  startedAt: z.number(),
  /** The items of the first pass. */
  asked: keys,
  /** The keys of the questions for the second pass. */
  twins: keys,
  /** The readiness when the round began. */
  before: z.readonly(z.array(z.enum(RATINGS))),
  /** The id of the exam's block, if the round is on one. */
  block: z.optional(z.string()),
  /** The key of the item that was the puzzle of the day on which the round began. */
  puzzle: z.optional(z.string()),
});

export interface PracticeRound extends z.infer<typeof detailsSchema> {
  readonly round: Round;
}

/** Returns undefined if no round is stored or it is invalid. The answer log is stored separately and survives that. */
export function readRound(record: SavedProgress): PracticeRound | undefined {
  const stored = readEntry(record, 'practice', 'round');
  const saved = parseRound(stored);
  const details = detailsSchema.safeParse(stored).data;
  return saved.kind === 'found' && details ? { ...details, round: saved.round } : undefined;
}

export const isFinished = ({ round }: PracticeRound): boolean => round.at === round.queue.length;

/** A round that was begun on an earlier day continues only after a pause shorter than this. */
const PAUSE_MAX_MS = 3 * 3_600_000;

/** The round that the learner can continue, if any. The answers in an expired round still count. */
export function openRound(record: SavedProgress, nowMs: number): PracticeRound | undefined {
  const practice = readRound(record);
  if (!practice || isFinished(practice)) return undefined;
  const isRecent = nowMs - writtenAt(record, 'practice', 'round') < PAUSE_MAX_MS;
  return isRecent || daysBetween(practice.startedAt, nowMs) === 0 ? practice : undefined;
}

/** The position of the current item, and the number of items with the second tries that are known so far. */
export function progressOf({ round, twins }: PracticeRound): { readonly at: number; readonly count: number } {
  return round.pass > 1
    ? { at: round.size + round.at, count: round.size + round.queue.length }
    : { at: round.at, count: round.size + twins.length };
}

/** Stores the round. After the first pass, it goes on to the second tries. */
export function withRound(record: SavedProgress, practice: PracticeRound, nowMs: number): SavedProgress {
  const { round, twins } = practice;
  if (isFinished(practice) && round.pass === 1 && twins.length > 0) {
    const secondTries = { ...round, pass: 2, queue: twins, at: 0, given: {} };
    return withRound(record, { ...practice, round: secondTries }, nowMs);
  }
  const next = withEntry(record, 'practice', 'round', { ...practice, ...toSavedRound(round) }, nowMs);
  return isFinished(practice) ? withEntry(next, 'practice', 'finished', { atMs: nowMs }, nowMs) : next;
}
