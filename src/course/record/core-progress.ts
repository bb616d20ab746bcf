/** A learner's progress through the core, the short route through the talk. */
import { type Count, skippableLessons } from './progress.ts';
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
