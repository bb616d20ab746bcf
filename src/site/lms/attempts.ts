/**
 * Keeps an LMS's attempts apart. SCORM 1.2 does not number them: after a reset, in a new attempt or in another course,
 * the LMS is simply empty. So each attempt gets an id, which the LMS stores, and the browser notes where it was
 * launched and which learner record belongs to it.
 */
import { isObject, parseJson } from '#course/base/json.ts';
import {
  clearProgress,
  EMPTY_PROGRESS,
  listEntries,
  recordOf,
  type SavedProgress,
  sectionsWithNewWork,
} from '#course/progress/saved-progress.ts';
import { isCount } from '#course/progress/sections.ts';
import { moodleActivity, type Placement } from './placement.ts';
import { type Course, earnsCredit } from './result.ts';

/** A result that has waited longer is taken to belong to an earlier run of the course. */
export const RESEND_LIMIT_MS = 30 * 24 * 3_600_000;

export interface AttemptState {
  /** Whether the LMS has yet to confirm a pass, a completion, or that the attempt has begun. */
  readonly isUnconfirmed: boolean;
  /** Whether its status is `failed`, after which Moodle offers or forces a new attempt. */
  readonly isFailed: boolean;
}

/** The notes of packages up to 1.1.0 lack the placement and `isFailed`. */
export interface Attempt extends Partial<AttemptState>, Partial<Placement> {
  /** The time of its first launch; 0 if a package up to 1.0.0 began it. */
  readonly id: number;
  /** The slug of the package's module; empty for a course. */
  readonly module: string;
  /** The id of the attempt that its record was started for; 0 for the learner's first record. */
  readonly start: number;
  /** Entries before this time were written by a package that took no notes, or in an unknown course. */
  readonly notedSince: number;
  /** When it was last launched, or its state last changed. */
  readonly at: number;
}

export interface Launch extends Placement {
  readonly id: number;
  readonly course: Course;
  /** The results that the LMS holds. */
  readonly held: SavedProgress;
  readonly nowMs: number;
}

const isAttempt = (value: unknown): value is Attempt =>
  isObject(value) && [value.id, value.start, value.notedSince, value.at].every(isCount);

/** Packages up to 2.0.0 noted the whole path of a manifest that Moodle links, with its revision. */
function withActivity(attempt: Attempt): Attempt {
  const activity = moodleActivity(attempt.activity ?? '');
  return activity ? { ...attempt, activity } : attempt;
}

export const parseAttempts = (text: string | null): Attempt[] =>
  [parseJson(text ?? '')].flat().filter(isAttempt).map(withActivity);

/**
 * Whether a record has work for this package that another attempt may have been credited with: work from before the
 * notes, or from another package's summary, which dates its entries `clearedAt`.
 */
function hasUntracedWork(record: SavedProgress, notedSince: number, { course, held }: Launch): boolean {
  const { module } = course;
  const ids = module?.lessons.flatMap(({ id, labs }) => [module.slug, id, ...labs.map((lab) => lab.id)]);
  const untraced = listEntries(record).filter(
    ([, id, { at }]) => (at < notedSince || at === record.clearedAt) && (ids?.includes(id) ?? true),
  );
  return sectionsWithNewWork(recordOf(untraced), held).length > 0;
}

const isInOtherCourse = (attempt: Attempt, { courseId }: Placement) =>
  courseId !== undefined && attempt.courseId !== undefined && attempt.courseId !== courseId;

/** Whether the record with this `start` is known to be used in another course. */
export const isOtherCoursesProgress = (start: number, noted: readonly Attempt[], placement: Placement) =>
  noted.some((attempt) => attempt.start === start && isInOtherCourse(attempt, placement));

/** Whether a new attempt goes on with the record of the previous one in the same activity. */
function isContinued(previous: Attempt, record: SavedProgress, { course, nowMs }: Launch): boolean {
  if (previous.isUnconfirmed && nowMs - previous.at < RESEND_LIMIT_MS) return true;
  return previous.isFailed === true && !earnsCredit(record, course);
}

/** Chooses the record for a launch. `records` has those of this package id, by their `start`. */
export function attemptFor(
  launch: Launch,
  noted: readonly Attempt[],
  records: ReadonlyMap<number, SavedProgress>,
): Attempt {
  const { id, nowMs, activity, courseId } = launch;
  const module = launch.course.module?.slug ?? '';
  const recordAt = (start: number) => records.get(start) ?? EMPTY_PROGRESS;
  const notesOn = (start: number) => noted.filter((attempt) => attempt.start === start);
  const firstNoted = noted[0]?.notedSince ?? clearProgress(recordAt(0), 0).clearedAt;
  const notedSinceOf = (start: number) =>
    Math.max(0, ...notesOn(start).map(({ notedSince }) => notedSince)) || firstNoted;
  const ofModule = noted.filter((attempt) => attempt.module === module).toSorted((a, b) => b.at - a.at);
  const own = ofModule.filter((attempt) => !isInOtherCourse(attempt, launch));
  const [last] = own;
  // Another browser's clock may be ahead, and this one's may have been set back.
  const at = Math.max(nowMs, id, ...records.keys(), (last?.at ?? 0) + 1);
  const using = (start: number, notedSince = notedSinceOf(start)) => ({
    id,
    module,
    activity,
    courseId,
    start,
    notedSince,
    at,
  });

  const known = ofModule.find((attempt) => attempt.id === id);
  if (known) return using(known.start);
  if (id === 0 || records.has(id)) return using(id);
  const previous = own.find((attempt) => attempt.activity === activity);
  if (previous && isContinued(previous, recordAt(previous.start), launch)) return using(previous.start);

  // The packages of one course share the newest record, unless this one has already used or passed it over.
  const isShareable = (start: number) =>
    (start === 0 || notesOn(start).length > 0) && !isOtherCoursesProgress(start, noted, launch);
  const newest = Math.max(-1, ...[0, ...records.keys()].filter(isShareable));
  if (newest < 0 || (last && newest <= last.at)) return using(id);
  const notes = notesOn(newest);
  const isOfUnknownCourse = notes.length > 0 && notes.every((attempt) => attempt.courseId !== courseId);
  const notedSince = isOfUnknownCourse ? at : notedSinceOf(newest);
  return hasUntracedWork(recordAt(newest), notedSince, launch) ? using(id) : using(newest, notedSince);
}
