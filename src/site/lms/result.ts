/** The status and the score that a learner record earns in an LMS. */
import type { ModuleLesson } from '../../course/record/added-lessons.ts';
import {
  completionOf,
  isQuizPassed,
  type ModuleOutline,
  PASS_PERCENT,
} from '../../course/record/progress.ts';
import type { LearnerRecord } from '../../course/record/record.ts';
import { bestExam, hasReadAll } from '../../course/record/standing.ts';

export const COMPLETION_RULES = ['exam', 'reading'] as const;

export interface Course {
  /** With `reading`, a learner who has read every lesson has completed the course. */
  readonly completion: (typeof COMPLETION_RULES)[number];
  /** The lessons of each module in the package. */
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

function examResult(record: LearnerRecord): Result {
  const exam = bestExam(record);
  if (exam?.isPassed) return { status: 'passed', score: exam.percent };
  return { status: exam ? 'failed' : 'incomplete' };
}

/**
 * Computes the result for a single-module package, weighting quiz and labs equally. A module is never `failed`,
 * because both can be repeated at any time.
 */
function moduleResult(record: LearnerRecord, module: ModuleOutline): Result {
  const { quiz, labs } = completionOf(record, module);
  const quizShare = quiz ? quiz.right / quiz.total : 0;
  const score = 100 * (labs.total > 0 ? (quizShare + labs.done / labs.total) / 2 : quizShare);
  if (isQuizPassed(quiz) && labs.done === labs.total) return { status: 'passed', score };
  return { status: 'incomplete', ...(score > 0 && { score: Math.min(score, PASS_PERCENT - 1) }) };
}

/**
 * Returns the status and score elements to send: only those that improve on the LMS's current values, which
 * `readLmsValue` provides.
 */
export function improvedResultValues(
  record: LearnerRecord,
  course: Course,
  readLmsValue: (element: string) => string,
): CmiValues {
  const result = course.module ? moduleResult(record, course.module) : examResult(record);
  const isPassed = result.status === 'passed';
  const isRead = course.completion === 'reading' && hasReadAll(record, course.lessons);
  const status = isRead && !isPassed ? 'completed' : result.status;
  const gain = STATUSES.indexOf(status) - STATUSES.indexOf(readLmsValue('cmi.core.lesson_status'));
  const score = result.score === undefined ? undefined : Math.round(result.score * 100) / 100;
  const hasScore =
    score !== undefined && ((isPassed && gain > 0) || score > Number(readLmsValue('cmi.core.score.raw')));
  return {
    ...(hasScore && {
      'cmi.core.score.min': '0',
      'cmi.core.score.max': '100',
      'cmi.core.score.raw': String(score),
    }),
    ...(gain > 0 && { 'cmi.core.lesson_status': status }),
  };
}
