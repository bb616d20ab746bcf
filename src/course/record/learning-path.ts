/** Chooses the learner's next step through the course. `docs/using/self-study.md` describes the rule. */

import { isObject } from '../base/json.ts';
import { PASS_PERCENT, skippableLessons } from './progress.ts';
import { type LearnerRecord, readEntry, readSection, writtenAt } from './record.ts';
import type { Section } from './sections.ts';
import { bestExam } from './standing.ts';

export interface LearningStep {
  readonly kind: 'first-hour' | 'placement' | 'lesson' | 'quiz' | 'drills' | 'exam' | 'done';
  /** Its id in the learner record. A quiz has its module's slug. */
  readonly id: string;
  /** Its page, below the language root. */
  readonly slug: string;
  readonly label: string;
}

export interface LearningPath {
  readonly firstHour: LearningStep;
  readonly placement: LearningStep;
  /** Each module's lessons and then its quiz, in course order. */
  readonly steps: readonly LearningStep[];
  readonly drills: LearningStep;
  readonly exam: LearningStep;
  readonly done: LearningStep;
}

const DRILLS_BEFORE_EXAM = 3;
/**
 * The number of results elsewhere after which the introductory "first hour" counts as abandoned. One is not enough,
 * because it links to lessons.
 */
const RESULTS_TO_LEAVE_FIRST_HOUR = 2;
const RESULT_SECTIONS: readonly Section[] = ['lessons', 'labs', 'scores', 'drills', 'grades'];
/** The time used for a missing entry. It is below 0, which is the time of entries from an LMS or the first release. */
const NEVER = -1;

function timeOf(record: LearnerRecord, section: Section, id: string): number {
  return readEntry(record, section, id) === undefined ? NEVER : writtenAt(record, section, id);
}

function countResultsSince(record: LearnerRecord, sinceMs: number): number {
  return RESULT_SECTIONS.flatMap((section) =>
    [...readSection(record, section).keys()].filter((id) => writtenAt(record, section, id) > sinceMs),
  ).length;
}

function firstHourTime(record: LearnerRecord, { firstHour }: LearningPath): number {
  return timeOf(record, 'runs', `lab:${firstHour.id}`);
}

/** Whether the first hour is unfinished and the learner has not started elsewhere since last working on it. */
function isFirstHourOpen(record: LearnerRecord, path: LearningPath): boolean {
  if (readEntry(record, 'labs', path.firstHour.id)) return false;
  const sinceMs = firstHourTime(record, path);
  const isPlaced = skippableLessons(record).length > 0 && timeOf(record, 'placement', 'result') > sinceMs;
  const hasBegunReading = timeOf(record, 'lessons', path.steps[0]?.id ?? '') > sinceMs;
  return !isPlaced && !hasBegunReading && countResultsSince(record, sinceMs) < RESULTS_TO_LEAVE_FIRST_HOUR;
}

/**
 * Whether an exam attempt can be continued: a part is running or still to come, or a failed practical part can be
 * repeated.
 */
function isExamOpen(record: LearnerRecord, id: string): boolean {
  const attempt = readEntry(record, 'exams', id);
  const grade = readEntry(record, 'grades', id);
  if (!grade || !isObject(attempt) || attempt.clock) return true;
  return !grade.isPassed && grade.percent >= PASS_PERCENT && attempt.practical !== undefined;
}

/** The first hour, placement test or exam, if the learner is in the middle of it. */
function interruptedStep(record: LearnerRecord, path: LearningPath): LearningStep | undefined {
  const placedAtMs = timeOf(record, 'placement', 'result');
  const openExams = [...readSection(record, 'exams').keys()].filter((id) => isExamOpen(record, id));
  const begun = [
    { step: path.placement, atMs: timeOf(record, 'quizzes', path.placement.id) },
    ...openExams.map((id) => ({ step: path.exam, atMs: writtenAt(record, 'exams', id) })),
  ].filter(({ atMs }) => atMs >= placedAtMs && countResultsSince(record, atMs) === 0);
  if (isFirstHourOpen(record, path)) begun.push({ step: path.firstHour, atMs: firstHourTime(record, path) });
  return begun.filter(({ atMs }) => atMs !== NEVER).toSorted((a, b) => b.atMs - a.atMs)[0]?.step;
}

/**
 * Whether a module's quiz should be suggested: from when one of its lessons is read until the quiz is taken or the
 * learner reads a later module.
 */
function isQuizOpen(record: LearnerRecord, { steps }: LearningPath, quiz: LearningStep): boolean {
  const lastRead = (among: readonly LearningStep[]): number =>
    Math.max(NEVER, ...among.map(({ id }) => timeOf(record, 'lessons', id)));
  const own = steps.filter(({ slug }) => slug.startsWith(`${quiz.id}/`));
  return !readEntry(record, 'scores', quiz.id) && lastRead(own) > lastRead(steps.slice(steps.indexOf(quiz)));
}

function firstOpenStep(record: LearnerRecord, path: LearningPath, from: number): LearningStep | undefined {
  const skipped = skippableLessons(record);
  return path.steps
    .slice(from)
    .find((step) =>
      step.kind === 'quiz'
        ? isQuizOpen(record, path, step)
        : !readEntry(record, 'lessons', step.id) && !skipped.includes(step.id),
    );
}

function finalStep(record: LearnerRecord, path: LearningPath): LearningStep {
  const exam = bestExam(record);
  if (exam) return exam.isPassed ? path.done : path.exam;
  const solved = [...readSection(record, 'drills').values()].filter(({ isSolved }) => isSolved);
  return solved.length < DRILLS_BEFORE_EXAM ? path.drills : path.exam;
}

/**
 * Returns the first open step from an index in `path.steps`. If there is none, it returns an earlier open step, and
 * then the drills or the exam.
 */
export function stepFrom(record: LearnerRecord, path: LearningPath, from: number): LearningStep {
  return firstOpenStep(record, path, from) ?? firstOpenStep(record, path, 0) ?? finalStep(record, path);
}

/**
 * Returns the step that the learner should take next. A lesson page passes the index after its own as `from`, so that
 * the suggestion does not jump back.
 */
export function nextStep(record: LearnerRecord, path: LearningPath, from?: number): LearningStep {
  const interrupted = interruptedStep(record, path);
  if (interrupted) return interrupted;
  if (from !== undefined) return stepFrom(record, path, from);
  if (bestExam(record)?.isPassed) return path.done;
  return isFirstHourOpen(record, path) ? path.firstHour : stepFrom(record, path, 0);
}

/** Whether the learner's next step is the first hour and they have not begun it. */
export function isNewcomer(record: LearnerRecord, path: LearningPath): boolean {
  return nextStep(record, path) === path.firstHour && firstHourTime(record, path) === NEVER;
}
