/** A learner's progress through the short course, which follows the talk. */
import { type Count, countIn, isQuizPassed, skippableLessons } from './progress.ts';
import { readEntry, type SavedProgress } from './saved-progress.ts';

/** The id of the short course's closing quiz in the saved progress. */
export const SHORT_COURSE_QUIZ = 'course';

export interface ShortCourseOutline {
  /** The core lessons in reading order. */
  readonly lessons: readonly { readonly id: string; readonly minutes: number }[];
  readonly quizMinutes: number;
}

export interface ShortCourseProgress {
  readonly lessons: Count;
  /** How many of the unread lessons the placement test lets the learner skip. */
  readonly skipped: number;
  readonly isQuizPassed: boolean;
  /** The time for the quiz and the unread lessons, without those that the placement test lets the learner skip. */
  readonly minutesLeft: number;
}

export function shortCourseProgress(
  record: SavedProgress,
  { lessons, quizMinutes }: ShortCourseOutline,
): ShortCourseProgress {
  const skipped = skippableLessons(record);
  const unread = lessons.filter(({ id }) => !readEntry(record, 'lessons', id));
  const open = unread.filter(({ id }) => !skipped.includes(id));
  const score = readEntry(record, 'scores', SHORT_COURSE_QUIZ);
  return {
    lessons: { done: lessons.length - unread.length, total: lessons.length },
    skipped: unread.length - open.length,
    isQuizPassed: isQuizPassed(score),
    minutesLeft: open.reduce((sum, { minutes }) => sum + minutes, score ? 0 : quizMinutes),
  };
}

/** Whether every core lesson is done and the quiz is passed. Skipped lessons do not count, because a new test can undo a skip. */
export function isShortCourseFinished(record: SavedProgress, lessonIds: readonly string[]): boolean {
  const { done, total } = countIn(record, 'lessons', lessonIds);
  return done === total && isQuizPassed(readEntry(record, 'scores', SHORT_COURSE_QUIZ));
}
