/** A learner's progress through the core, the short route through the talk. */
import { type Count, skippableLessons } from './progress.ts';
import { type LearnerRecord, readEntry, writtenAt } from './record.ts';

/** The id of the core's closing quiz in the learner record. */
export const CORE_QUIZ = 'course';

export interface CoreOutline {
  /** The core lessons in reading order. */
  readonly lessons: readonly { readonly id: string; readonly minutes: number }[];
  readonly quizMinutes: number;
}

export interface CoreProgress {
  readonly lessons: Count;
  readonly isQuizTaken: boolean;
  /** The time for the quiz and the unread lessons, without those that the placement test lets the learner skip. */
  readonly minutesLeft: number;
}

export function coreProgress(record: LearnerRecord, { lessons, quizMinutes }: CoreOutline): CoreProgress {
  const skipped = skippableLessons(record);
  const unread = lessons.filter(({ id }) => !readEntry(record, 'lessons', id));
  const isQuizTaken = readEntry(record, 'scores', CORE_QUIZ) !== undefined;
  return {
    lessons: { done: lessons.length - unread.length, total: lessons.length },
    isQuizTaken,
    minutesLeft: unread
      .filter(({ id }) => !skipped.includes(id))
      .reduce((sum, { minutes }) => sum + minutes, isQuizTaken ? 0 : quizMinutes),
  };
}

/**
 * Returns the lesson that the learner finished last. Results restored from an LMS have no time, so in a tie the later
 * one in `lessons` wins.
 */
export function lastFinishedLesson<Lesson extends { readonly id: string }>(
  record: LearnerRecord,
  lessons: readonly Lesson[],
): Lesson | undefined {
  return lessons
    .filter(({ id }) => readEntry(record, 'lessons', id))
    .toSorted((a, b) => writtenAt(record, 'lessons', a.id) - writtenAt(record, 'lessons', b.id))
    .at(-1);
}
