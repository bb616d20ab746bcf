/** The status and the score that a learner record earns in an LMS. */
import type { ModuleLesson } from '#course/progress/added-lessons.ts';
import { completionOf, isQuizPassed, type ModuleOutline, PASS_PERCENT } from '#course/progress/progress.ts';
import { readEntry, readSection, type SavedProgress, writtenAt } from '#course/progress/saved-progress.ts';
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import { bestExam, hasReadAll } from '#course/progress/standing.ts';
import { isInterimScore } from './resend.ts';

export const COMPLETION_RULES = ['exam', 'reading', 'short-course'] as const;

export interface Course {
  /**
   * With `reading`, a learner who has read every lesson has completed the course. With `short-course`, its lessons and
   * its quiz take the place of the exam.
   */
  readonly completion: (typeof COMPLETION_RULES)[number];
  /** The lessons of each module that count in the package. */
  readonly lessons: readonly (readonly ModuleLesson[])[];
  /** In the package of one module, its quiz and labs take the place of the exam. */
  readonly module?: ModuleOutline | undefined;
}

/** Values of SCORM data model elements, keyed by name, such as `cmi.core.score.raw`. */
export type CmiValues = Readonly<Record<string, string>>;

/**
 * SCORM lesson statuses from worst to best. An LMS may also hold `not attempted` or `browsed`, which rank below
 * these.
 */
const STATUSES = ['incomplete', 'failed', 'completed', 'passed'];

/**
 * The status and score to report. A gradebook shows the score regardless of the status, so the score must never
 * suggest a pass that was not earned.
 */
interface Result {
  readonly status: 'incomplete' | 'failed' | 'passed';
  readonly score?: number;
}

/**
 * An exam that was failed before `since` belongs to an earlier attempt. Reporting it would end the current one at
 * once.
 */
function examResult(record: SavedProgress, since: number): Result {
  const exam = bestExam(record);
  if (exam?.isPassed) return { status: 'passed', score: exam.percent };
  const isFailed = [...readSection(record, 'grades').keys()].some(
    (id) => writtenAt(record, 'grades', id) >= since,
  );
  return { status: isFailed ? 'failed' : 'incomplete' };
}

/**
 * Computes the result for a single-module package, weighting quiz and labs equally. A module is never `failed`,
 * because both can be repeated at any time.
 */
function moduleResult(record: SavedProgress, module: ModuleOutline): Result {
  const { quiz, labs } = completionOf(record, module);
  const quizShare = quiz ? quiz.right / quiz.total : 0;
  const score = 100 * (labs.total > 0 ? (quizShare + labs.done / labs.total) / 2 : quizShare);
  if (isQuizPassed(quiz) && labs.done === labs.total) return { status: 'passed', score };
  return { status: 'incomplete', ...(score > 0 && { score: Math.min(score, PASS_PERCENT - 1) }) };
}

/** The short course's lessons that the learner has not read, and the quiz's best percentage once it is passed. */
export function shortCourseState(record: SavedProgress, { lessons }: Course) {
  const quiz = readEntry(record, 'scores', SHORT_COURSE_QUIZ);
  return {
    unread: lessons.flat().filter(({ id }) => !readEntry(record, 'lessons', id)),
    score: quiz && isQuizPassed(quiz) ? (100 * quiz.right) / quiz.total : undefined,
  };
}

/**
 * The short course has no score before it is passed, so a grade shows who has done it. It is never `completed`, which
 * Moodle would grade as 0, or `failed`, which Moodle would reopen in review mode.
 */
function shortCourseResult(record: SavedProgress, course: Course): Result {
  const { unread, score } = shortCourseState(record, course);
  return unread.length === 0 && score !== undefined ? { status: 'passed', score } : { status: 'incomplete' };
}

function resultOf(record: SavedProgress, course: Course, since: number): Result {
  if (course.module) return moduleResult(record, course.module);
  return course.completion === 'short-course' ? shortCourseResult(record, course) : examResult(record, since);
}

const isCompleted = (record: SavedProgress, course: Course) =>
  course.completion === 'reading' && hasReadAll(record, course.lessons);

/** Whether a record earns `passed` or `completed`. */
export const earnsCredit = (record: SavedProgress, course: Course) =>
  resultOf(record, course, 0).status === 'passed' || isCompleted(record, course);

/**
 * Returns the status and score elements to send: only those that improve on the LMS's current values, which
 * `readLmsValue` provides, or that replace an interim score. `since` is when the attempt began.
 */
export function improvedResultValues(
  record: SavedProgress,
  course: Course,
  readLmsValue: (element: string) => string,
  since = 0,
): CmiValues {
  const result = resultOf(record, course, since);
  const isPassed = result.status === 'passed';
  const status = isCompleted(record, course) && !isPassed ? 'completed' : result.status;
  const gain = STATUSES.indexOf(status) - STATUSES.indexOf(readLmsValue('cmi.core.lesson_status'));
  const score = result.score === undefined ? undefined : Math.round(result.score * 100) / 100;
  const held = Number(readLmsValue('cmi.core.score.raw'));
  const hasScore =
    score !== undefined && ((isPassed && gain > 0) || score > held || isInterimScore(held, score));
  return {
    ...(hasScore && {
      'cmi.core.score.min': '0',
      'cmi.core.score.max': '100',
      'cmi.core.score.raw': String(score),
    }),
    ...(gain > 0 && { 'cmi.core.lesson_status': status }),
  };
}
