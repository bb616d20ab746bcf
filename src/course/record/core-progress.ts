/** A learner's progress through the core, the short route through the talk. */
import { type Count, coursePercent, isQuizPassed, type ModuleOutline, skippableLessons } from './progress.ts';
import { type LearnerRecord, readEntry } from './record.ts';

/** The id of the core's closing quiz in the learner record. */
export const CORE_QUIZ = 'course';

export interface CoreOutline {
  /** The core lessons in reading order. */
  readonly lessons: readonly { readonly id: string; readonly minutes: number }[];
  readonly quizMinutes: number;
}

export interface CoreProgress {
  readonly lessons: Count;
  readonly isQuizPassed: boolean;
  /** The time for the quiz and the unread lessons, without those that the placement test lets the learner skip. */
  readonly minutesLeft: number;
}

export function coreProgress(record: LearnerRecord, { lessons, quizMinutes }: CoreOutline): CoreProgress {
  const skipped = skippableLessons(record);
  const unread = lessons.filter(({ id }) => !readEntry(record, 'lessons', id));
  const score = readEntry(record, 'scores', CORE_QUIZ);
  return {
    lessons: { done: lessons.length - unread.length, total: lessons.length },
    isQuizPassed: isQuizPassed(score),
    minutesLeft: unread
      .filter(({ id }) => !skipped.includes(id))
      .reduce((sum, { minutes }) => sum + minutes, score ? 0 : quizMinutes),
  };
}

/**
 * The learner's count of core lessons while the core is their route, and otherwise undefined. They leave it by reading a
 * deeper lesson, either instead of the core or after it.
 */
export function coreCountOnRoute(
  record: LearnerRecord,
  coreIds: readonly string[],
  modules: readonly ModuleOutline[],
): Count | undefined {
  const isRead = (id: string): boolean => readEntry(record, 'lessons', id) !== undefined;
  const count = { done: coreIds.filter(isRead).length, total: coreIds.length };
  const hasGoneDeeper = modules.some(({ lessons }) =>
    lessons.some(({ id }) => isRead(id) && !coreIds.includes(id)),
  );
  if (!hasGoneDeeper) return count.total > 0 ? count : undefined;
  const skipped = skippableLessons(record);
  const isOpen = coreIds.some((id) => !isRead(id) && !skipped.includes(id));
  // A learner who finished an earlier release has not read the lessons that were added since.
  return count.done > 0 && isOpen && coursePercent(record, modules) < 100 ? count : undefined;
}
