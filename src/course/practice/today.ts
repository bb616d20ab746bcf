/** Lets other pages link to today's practice without loading the flash card scheduler or the schema library. */
import { daysBetween } from '../cards/days.ts';
import { readEntry, type SavedProgress } from '../progress/saved-progress.ts';
import { isCount } from '../progress/sections.ts';

/** The fragment of a link to `/practice/` that begins or continues today's round at once. */
export const START_FRAGMENT = '#?practice=start:1';

/** Whether the learner has finished a round on this local day. */
export function hasPractisedToday(record: SavedProgress, nowMs: number): boolean {
  const atMs = readEntry(record, 'practice', 'finished')?.atMs;
  return isCount(atMs) && daysBetween(atMs, nowMs) === 0;
}
