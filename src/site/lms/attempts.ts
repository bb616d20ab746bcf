/**
 * Keeps an LMS's attempts apart. SCORM 1.2 does not number them: after a reset or in a new attempt, the LMS is simply
 * empty. So each attempt gets an id, which the LMS stores, and the browser notes which learner record belongs to it.
 */
import { isObject, parseJson } from '../../course/base/json.ts';
import type { ModuleOutline } from '../../course/record/progress.ts';
import {
  clearRecord,
  EMPTY_RECORD,
  type LearnerRecord,
  listEntries,
  recordOf,
  sectionsWithNewWork,
} from '../../course/record/record.ts';
import { isCount } from '../../course/record/sections.ts';

/** A result that has waited longer is taken to belong to an earlier run of the course. */
export const RESEND_LIMIT_MS = 30 * 24 * 3_600_000;

export interface Attempt {
  /** The time of its first launch; 0 if a package up to 1.0.0 began it. */
  readonly id: number;
  /** The slug of the package's module; empty for a course. */
  readonly module: string;
  /** The id of the attempt that its record was started for; 0 for the learner's first record. */
  readonly start: number;
  /** Entries before this time were written by a package that took no notes. */
  readonly notedSince: number;
  /** When it was last launched, or `isUnconfirmed` last changed. */
  readonly at: number;
  /** Whether the LMS has yet to confirm a pass, or that the attempt has begun. */
  readonly isUnconfirmed: boolean;
}

export interface Launch {
  readonly id: number;
  readonly module: ModuleOutline | undefined;
  /** The results that the LMS holds. */
  readonly held: LearnerRecord;
  readonly nowMs: number;
}

const isAttempt = (value: unknown): value is Attempt =>
  isObject(value) && [value.id, value.start, value.notedSince, value.at].every(isCount);

export const parseAttempts = (text: string | null): Attempt[] =>
  [parseJson(text ?? '')].flat().filter(isAttempt);

/**
 * Whether a record has work for this package that another attempt may have been credited with: work from before the
 * notes, or from another package's summary, which dates its entries `clearedAt`.
 */
function hasUntracedWork(record: LearnerRecord, notedSince: number, { module, held }: Launch): boolean {
  const ids = module?.lessons.flatMap(({ id, labs }) => [module.slug, id, ...labs.map((lab) => lab.id)]);
  const untraced = listEntries(record).filter(
    ([, id, { at }]) => (at < notedSince || at === record.clearedAt) && (ids?.includes(id) ?? true),
  );
  return sectionsWithNewWork(recordOf(untraced), held).length > 0;
}

/** Chooses the record for a launch. `records` has those of this package id, by their `start`. */
export function attemptFor(
  launch: Launch,
  noted: readonly Attempt[],
  records: ReadonlyMap<number, LearnerRecord>,
): Attempt {
  const { id, nowMs } = launch;
  const module = launch.module?.slug ?? '';
  const own = noted.filter((attempt) => attempt.module === module).toSorted((a, b) => b.at - a.at);
  const [last] = own;
  const notedSince = noted[0]?.notedSince ?? clearRecord(records.get(0) ?? EMPTY_RECORD, 0).clearedAt;
  const newest = Math.max(0, ...records.keys());
  // Another browser's clock may be ahead, and this one's may have been set back.
  const at = Math.max(nowMs, id, newest, (last?.at ?? 0) + 1);
  const using = (start: number) => ({ id, module, start, notedSince, at, isUnconfirmed: false });
  const known = own.find((attempt) => attempt.id === id);
  if (known || id === 0) return using(known?.start ?? 0);
  if (last?.isUnconfirmed && nowMs - last.at < RESEND_LIMIT_MS) return using(last.start);
  // The packages of one id share the newest record, unless this one has already used or passed it over.
  const isUnused = !last || newest > last.at;
  const isShared = isUnused && !hasUntracedWork(records.get(newest) ?? EMPTY_RECORD, notedSince, launch);
  return using(isShared ? newest : id);
}
