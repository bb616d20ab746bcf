/** Picks the daily puzzle, a picture question that is the same for everyone on a date, and stores its result. */

import { readEntry, type SavedProgress, withEntry } from '../progress/saved-progress.ts';
import { drawCase, type FamilyCases, type PictureEntry } from '../quiz/pictures/entry.ts';
import { type CaseLevel, FAMILY_IDS } from '../quiz/pictures/family.ts';

/** The inputs that select one generated question (a case) once the cases of its type (family) are downloaded. */
export interface CaseDraw {
  readonly entry: PictureEntry;
  readonly level: CaseLevel;
  readonly seed: number;
}

export const keyOfDraw = ({ entry, level, seed }: CaseDraw, cases: FamilyCases): string =>
  drawCase(entry, cases, level, seed);

/** Numbers the local date, whatever the time zone and the length of the day. */
function dayNumber(atMs: number): number {
  const date = new Date(atMs);
  return Date.UTC(date.getFullYear(), date.getMonth(), date.getDate()) / 86_400_000;
}

/** Rotates through the families. It skips level 3, as newcomers play too, and `output`, whose links are too long. */
export function puzzleOf(entries: readonly PictureEntry[], nowMs: number): CaseDraw | undefined {
  const seed = dayNumber(nowMs);
  const draws = entries.flatMap((entry) =>
    entry.levels.flatMap((level) => (level < 3 && entry.family !== 'output' ? { entry, level, seed } : [])),
  );
  const families = FAMILY_IDS.filter((id) => draws.some(({ entry }) => entry.family === id));
  const ofFamily = draws.filter(({ entry }) => entry.family === families[seed % families.length]);
  return ofFamily[Math.floor(seed / families.length) % ofFamily.length];
}

export type PuzzleState = 'open' | 'solved' | 'missed';

export function puzzleState(record: SavedProgress, nowMs: number): PuzzleState {
  const stored = readEntry(record, 'practice', 'puzzle');
  if (stored?.day !== dayNumber(nowMs)) return 'open';
  return stored.isRight === true ? 'solved' : 'missed';
}

/** Only the day's first answer counts. */
export function withPuzzleResult(record: SavedProgress, isRight: boolean, nowMs: number): SavedProgress {
  if (puzzleState(record, nowMs) !== 'open') return record;
  return withEntry(record, 'practice', 'puzzle', { day: dayNumber(nowMs), isRight }, nowMs);
}
