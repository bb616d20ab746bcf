/** Chooses the learner's next step through the course. `docs/using/self-study.md` describes the rule. */

import { isObject } from '../base/json.ts';
import { isQuizPassed, PASS_PERCENT, skippableLessons } from './progress.ts';
import { type LearnerRecord, readEntry, readSection, withEntry, writtenAt } from './record.ts';
import type { Section } from './sections.ts';
import { bestExam } from './standing.ts';

export interface LearningStep {
  readonly kind:
    | 'first-hour'
    | 'placement'
    | 'lesson'
    | 'core-quiz'
    | 'quiz'
    | 'labs'
    | 'drills'
    | 'exam'
    | 'done';
  /** Its id in the learner record. A quiz has its module's slug. */
  readonly id: string;
  /** Its page, below the language root. */
  readonly slug: string;
  readonly label: string;
  /** Set on the lessons of the core, the short route through the talk. */
  readonly core?: boolean | undefined;
  /** Set on lessons that were added to a released module. */
  readonly added?: boolean | undefined;
  readonly splitFrom?: string | undefined;
}

export interface LearningPath {
  readonly firstHour: LearningStep;
  readonly placement: LearningStep;
  /** Each module's lessons and then its quiz, in course order. */
  readonly steps: readonly LearningStep[];
  readonly coreQuiz: LearningStep;
  readonly labs: LearningStep;
  readonly drills: LearningStep;
  readonly exam: LearningStep;
  readonly done: LearningStep;
}

const LABS_BEFORE_DRILLS = 3;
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
  // The first hour links to lessons, so once it is begun, only the opening ones count.
  const core = path.steps.filter((step) => step.core);
  const openings = [path.steps[0], ...(sinceMs === NEVER ? core : core.slice(0, 1))];
  const hasBegunReading = openings.some((step) => step && timeOf(record, 'lessons', step.id) > sinceMs);
  if (isPlaced || hasBegunReading || timeOf(record, 'scores', path.coreQuiz.id) > sinceMs) return false;
  return countResultsSince(record, sinceMs) < RESULTS_TO_LEAVE_FIRST_HOUR;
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

/** The slug of the module that a lesson or quiz belongs to. */
const moduleOf = ({ slug }: LearningStep) => slug.split('/')[0];

const lastRead = (record: LearnerRecord, steps: readonly LearningStep[]): number =>
  Math.max(NEVER, ...steps.map(({ id }) => timeOf(record, 'lessons', id)));

/**
 * Whether the placement test lets the learner skip a lesson. A lesson that was added after the test is skipped along
 * with the lesson that it was split from, or else with the rest of its module.
 */
function isSkipped(record: LearnerRecord, { steps }: LearningPath, lesson: LearningStep): boolean {
  const result = readEntry(record, 'placement', 'result');
  const standsIn = (step: LearningStep): boolean =>
    lesson.splitFrom ? step.id === lesson.splitFrom : !step.added && moduleOf(step) === moduleOf(lesson);
  const tested =
    lesson.added && !result?.added?.includes(lesson.id)
      ? steps.filter((step) => step.kind === 'lesson' && standsIn(step))
      : [lesson];
  return tested.length > 0 && tested.every(({ id }) => result?.skipped.includes(id));
}

/**
 * Whether a step should be suggested. A quiz is, from when one of its lessons is read until it is taken or the learner
 * reads on in a later module. The core's quiz is until it is passed.
 */
function isOpen(record: LearnerRecord, path: LearningPath, step: LearningStep): boolean {
  if (step.kind === 'lesson') return !readEntry(record, 'lessons', step.id) && !isSkipped(record, path, step);
  const { steps } = path;
  const own = steps.filter((one) => (step.kind === 'quiz' ? moduleOf(one) === step.id : one.core));
  const score = readEntry(record, 'scores', step.id);
  if (step.id === path.coreQuiz.id) return !isQuizPassed(score) && lastRead(record, own) > NEVER;
  const later = steps.slice(steps.indexOf(step) + 1).filter(({ core }) => !core);
  return !score && lastRead(record, own) > lastRead(record, later);
}

function finalStep(record: LearnerRecord, path: LearningPath): LearningStep {
  const exam = bestExam(record);
  if (exam) return exam.isPassed ? path.done : path.exam;
  const drills = [...readSection(record, 'drills').values()];
  const labs = [...readSection(record, 'labs').keys()].filter((id) => id !== path.firstHour.id);
  if (drills.length === 0 && labs.length < LABS_BEFORE_DRILLS) return path.labs;
  return drills.filter(({ isSolved }) => isSolved).length < DRILLS_BEFORE_EXAM ? path.drills : path.exam;
}

/**
 * Returns the first open step of the route: the core, its quiz, the other lessons and quizzes, and then labs, drills
 * and the exam.
 * @param from The index in `path.steps` at which the search beyond the core starts; earlier steps come last. By
 * default it is the first core lesson, so that the introduction before it does not repeat the first hour.
 * @param left The quiz that the learner is skipping.
 */
export function routeStep(
  record: LearnerRecord,
  path: LearningPath,
  from?: number,
  left?: LearningStep,
): LearningStep {
  const { steps } = path;
  const core = steps.filter((step) => step.core);
  const start =
    from ??
    Math.max(
      0,
      steps.findIndex((step) => step.core),
    );
  const route = [...core, path.coreQuiz, ...steps.slice(start), ...steps];
  return route.find((step) => step !== left && isOpen(record, path, step)) ?? finalStep(record, path);
}

/** Returns the step that the learner should take next. */
export function nextStep(record: LearnerRecord, path: LearningPath): LearningStep {
  const interrupted = interruptedStep(record, path);
  if (interrupted) return interrupted;
  if (bestExam(record)?.isPassed) return path.done;
  return isFirstHourOpen(record, path) ? path.firstHour : routeStep(record, path);
}

/** Returns the one way on from the end of a page: a lesson, a quiz, or the overview of a module or of the course. */
export function stepAfter(record: LearnerRecord, path: LearningPath, page: string): LearningStep {
  const { steps } = path;
  const index = steps.findIndex(({ slug }) => slug === page);
  const step = steps[index];
  if (page === path.coreQuiz.slug) return routeStep(record, path, undefined, path.coreQuiz);
  if (!step) {
    const open = steps.filter((one) => moduleOf(one) === page && isOpen(record, path, one));
    return open.find(({ core }) => core) ?? open[0] ?? routeStep(record, path);
  }
  if (step.kind === 'quiz') return routeStep(record, path, index, step);
  // Following the link marks the lesson as read.
  const read = withEntry(record, 'lessons', step.id, true, Date.now());
  const onward = steps
    .slice(index + 1)
    .find((one) =>
      step.core
        ? one.core && !isSkipped(read, path, one)
        : one.kind === 'lesson' && !one.core && moduleOf(one) === moduleOf(step) && isOpen(read, path, one),
    );
  // The last core lesson leads to the quiz, even if earlier ones are unread.
  const quiz = step.core && isOpen(read, path, path.coreQuiz) ? path.coreQuiz : undefined;
  return (
    interruptedStep(read, path) ?? onward ?? quiz ?? routeStep(read, path, step.core ? undefined : index)
  );
}

/** Whether the learner's next step is the first hour and they have not begun it. */
export function isNewcomer(record: LearnerRecord, path: LearningPath): boolean {
  return nextStep(record, path) === path.firstHour && firstHourTime(record, path) === NEVER;
}
