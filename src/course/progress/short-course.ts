/** A learner's progress through the core, the short route through the talk. */
import { type Count, countIn, isQuizPassed, skippableLessons } from './progress.ts';
import { type LearnerRecord, readEntry } from './saved-progress.ts';

/** The id of the core's closing quiz in the learner record. */
export const CORE_QUIZ = 'course';

export interface CoreOutline {
  /** The core lessons in reading order. */
  readonly lessons: readonly { readonly id: string; readonly minutes: number }[];
  readonly quizMinutes: number;
}

export interface CoreProgress {
  readonly lessons: Count;
  /** How many of the unread lessons the placement test lets the learner skip. */
  readonly skipped: number;
  readonly isQuizPassed: boolean;
  /** The time for the quiz and the unread lessons, without those that the placement test lets the learner skip. */
  readonly minutesLeft: number;
}

export function coreProgress(record: LearnerRecord, { lessons, quizMinutes }: CoreOutline): CoreProgress {
  const skipped = skippableLessons(record);
  const unread = lessons.filter(({ id }) => !readEntry(record, 'lessons', id));
  const open = unread.filter(({ id }) => !skipped.includes(id));
  const score = readEntry(record, 'scores', CORE_QUIZ);
  return {
    lessons: { done: lessons.length - unread.length, total: lessons.length },
    skipped: unread.length - open.length,
    isQuizPassed: isQuizPassed(score),
    minutesLeft: open.reduce((sum, { minutes }) => sum + minutes, score ? 0 : quizMinutes),
  };
}

/** Whether every core lesson is done and the quiz is passed. Skipped lessons do not count, because a new test can undo a skip. */
export function isCoreFinished(record: LearnerRecord, lessonIds: readonly string[]): boolean {
  const { done, total } = countIn(record, 'lessons', lessonIds);
  return done === total && isQuizPassed(readEntry(record, 'scores', CORE_QUIZ));
}
