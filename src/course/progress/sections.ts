/**
 * The sections of the saved progress and their value types. Validated without a schema library, because every page
 * loads this file.
 */

import { isObject } from '../base/json.ts';
import { type Help, helpVerdict } from './help.ts';

export interface Score {
  readonly right: number;
  readonly total: number;
}

export interface LabResult {
  readonly finishedAt: number;
  /**
   * The number of hints shown; `solutions` counts the solutions shown. Results since 0.3.0 count every kind of
   * `Help`.
   */
  readonly hints: number;
  readonly solutions: number;
}

export interface DrillResult {
  readonly isSolved: boolean;
  /** No data was destroyed and no healthy guest was stopped. */
  readonly isHarmless: boolean;
  /** Whether the learner named the right cause. Results of version 0.2 lack this field and the following ones. */
  readonly isCauseRight?: boolean;
  /** No hint or solution of the drill had been shown, not even in an earlier debrief. */
  readonly isUnaided?: boolean;
  readonly finishedAt?: number;
}

/** The help used across all cases of a drill. `since` is the time of the first hint or solution, if any. */
export type DrillHelp = Help & { readonly since: number };

export interface ExamResult {
  readonly finishedAt: number;
  /** Share of right answers in the written part, 0 to 100. */
  readonly percent: number;
  /** Both parts are passed. */
  readonly isPassed: boolean;
}

/** The result of a placement test. Questions are listed by their keys. */
export interface PlacementResult {
  readonly finishedAt: number;
  readonly right: readonly string[];
  readonly wrong: readonly string[];
  /** The questions answered with "I don't know". */
  readonly unknown: readonly string[];
  /** The ids of the lessons that the learner can skip. */
  readonly skipped: readonly string[];
  /** The added lessons that the course had when the test was taken. Older results lack the field. */
  readonly added?: readonly string[];
  /** How many lessons the course had when the test was taken. Older results lack the field. */
  readonly lessonCount?: number;
  /** The saved round, with the answers that were given. Older results lack it. */
  readonly round?: unknown;
}

/** A guest's downtime and data loss after a power cut, in seconds. */
export interface Measurement {
  readonly downtimeS: number;
  readonly lostS: number;
}

/** Goals of an exercise, as `step/goal`, judged from the output of the learner's own machines. */
export interface PastedResult {
  readonly checkedAt: number;
  readonly met: readonly string[];
  readonly unmet: readonly string[];
  /** Goals that this output does not cover, although other output could. */
  readonly unseen: readonly string[];
  /** Goals that no collected output covers, so the learner has to check them. */
  readonly byHand: readonly string[];
}

/** The value type of each section. Extra fields are preserved, and validated by the code that reads them. */
export interface Values {
  /** Marks the lessons that are done, by lesson id: read, or credited for their lab. Only `visits` proves an opening. */
  readonly lessons: true;
  /** Marks the added lessons that this learner needs, by lesson id. See `added-lessons.ts`. */
  readonly required: true;
  /** Marks the tour as read, under the key `read`. An LMS does not receive it. */
  readonly tour: true;
  /** The id of the lesson that was opened last, under the key `lesson`. */
  readonly place: string;
  /** When each lesson was last opened, by lesson id. */
  readonly visits: number;
  /**
   * The latest answer to each question within a lesson, by question id. `wasMissed` means that an earlier answer was
   * wrong.
   */
  readonly answers: { readonly isRight: boolean; readonly wasMissed?: boolean };
  /** The latest answer in the first pass of a quiz, by question id. */
  readonly quizAnswers: { readonly isRight: boolean; readonly answeredAt: number };
  /** The latest finished placement test, under the key `result`. */
  readonly placement: PlacementResult;
  /** The results of finished labs, by lab id. */
  readonly labs: LabResult;
  /** Work in progress, stored as link fields, by activity. */
  readonly runs: Readonly<Record<string, string>>;
  /** The current round of each quiz, by quiz name. */
  readonly quizzes: object;
  /** The best first-pass score of each quiz, by quiz name. */
  readonly scores: Score;
  /** The review schedule of each flash card, by card id. */
  readonly cards: { readonly due: number };
  /**
   * The daily practice: the current `round`, when one was last `finished`, the latest `puzzle`, a `skill/<family>` for
   * each family of picture questions, and the `answers/<module>`. An LMS does not receive it.
   */
  readonly practice: Readonly<Record<string, unknown>>;
  /** The learner's bet as serialised by `writeBet`, under the key `bet`. */
  readonly bet: string;
  /** The best result of each drill, by drill id. */
  readonly drills: DrillResult;
  /** The help used so far in each drill, by drill id. */
  readonly help: DrillHelp;
  /** The questions, answers and times of each exam attempt, by attempt id. */
  readonly exams: object;
  /** The grade of each decided exam attempt, by attempt id. */
  readonly grades: ExamResult;
  /** The latest failover that the learner measured, under the key `lab` or `exam`. */
  readonly measurements: Measurement;
  /** The latest check of output pasted from real machines, by exercise id. It never counts as a finished lab. */
  readonly pasted: PastedResult;
}

export type Section = keyof Values;

const COUNT_MAX = 8.64e15;

/** Whether a value is a non-negative integer, small enough to be a `Date` timestamp. */
export const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= COUNT_MAX;

const isText = (value: unknown) => typeof value === 'string';
const isTextList = (value: unknown) => Array.isArray(value) && value.every(isText);
const isFlag = (value: unknown) => typeof value === 'boolean';
const isAmount = (value: unknown) => typeof value === 'number' && value >= 0 && value < 1e9;
const isPercent = (value: unknown) => typeof value === 'number' && value >= 0 && value <= 100;

type Validator = (value: unknown) => boolean;

const shape =
  (fields: Readonly<Record<string, Validator>>): Validator =>
  (value) =>
    isObject(value) && Object.entries(fields).every(([name, check]) => check(value[name]));

const isScore = (value: unknown): value is Score =>
  isObject(value) &&
  isCount(value.right) &&
  isCount(value.total) &&
  value.total > 0 &&
  value.right <= value.total;

const VALIDATORS: Readonly<Record<Section, Validator>> = {
  lessons: (value) => value === true,
  required: (value) => value === true,
  tour: (value) => value === true,
  place: isText,
  visits: isCount,
  answers: shape({ isRight: isFlag }),
  quizAnswers: shape({ isRight: isFlag, answeredAt: isCount }),
  placement: shape({
    finishedAt: isCount,
    right: isTextList,
    wrong: isTextList,
    unknown: isTextList,
    skipped: isTextList,
    added: (value) => value === undefined || isTextList(value),
    lessonCount: (value) => value === undefined || isCount(value),
  }),
  labs: shape({ finishedAt: isCount, hints: isCount, solutions: isCount }),
  runs: (value) => isObject(value) && Object.values(value).every(isText),
  quizzes: isObject,
  scores: isScore,
  cards: shape({ due: isCount }),
  practice: isObject,
  bet: isText,
  drills: shape({ isSolved: isFlag, isHarmless: isFlag }),
  help: (value) => isObject(value) && isCount(value.since) && Object.values(value).every(isCount),
  exams: isObject,
  grades: shape({ finishedAt: isCount, percent: isPercent, isPassed: isFlag }),
  measurements: shape({ downtimeS: isAmount, lostS: isAmount }),
  pasted: shape({
    checkedAt: isCount,
    met: isTextList,
    unmet: isTextList,
    unseen: isTextList,
    byHand: isTextList,
  }),
};

const isSection = (name: string): name is Section => Object.hasOwn(VALIDATORS, name);

export function isSectionValue<S extends Section>(section: S, value: unknown): value is Values[S] {
  return VALIDATORS[section](value);
}

/**
 * Whether a value may be stored in a section. Null marks a removed entry, and sections added by a later version
 * accept any value.
 */
export function isStorable(section: string, value: unknown): boolean {
  return value === null || (isSection(section) ? isSectionValue(section, value) : value !== undefined);
}

/**
 * Ranks a drill result: doing no harm counts most, then using no help, then naming the right cause. Unrecorded help
 * ranks between helped and unaided.
 */
function drillRank({ isSolved, isHarmless, isUnaided, isCauseRight }: DrillResult): number {
  const aid = isUnaided === undefined ? 2 : isUnaided ? 4 : 0;
  return isSolved ? 1 + (isHarmless ? 8 : 0) + aid + (isCauseRight ? 1 : 0) : 0;
}

/** Ranks a result. Neither a write nor a merge replaces a value with one of a lower rank. */
export function rankOf(section: string, value: unknown): number {
  if (section === 'scores' && isScore(value)) return value.right / value.total;
  if (section === 'drills' && isSectionValue(section, value)) return drillRank(value);
  if (section === 'grades' && isSectionValue(section, value))
    return (value.isPassed ? 101 : 0) + value.percent;
  if (section === 'exams') return isObject(value) && value.written ? 1 : 0;
  // The first result of a lab stays.
  if (section === 'labs' && isSectionValue(section, value)) return COUNT_MAX - value.finishedAt;
  // The earliest help decides whether a result was unaided.
  if (section === 'help' && isSectionValue(section, value) && helpVerdict(value) === 'helped')
    return COUNT_MAX - value.since;
  return 0;
}

/** Whether a value is a quiz round, lab, drill or assigned task that has reached its end. */
export function isFinishedWork(section: string, value: unknown): boolean {
  if (!isObject(value)) return false;
  if (section === 'runs')
    return value.step === '_end' || value.result === 'closed' || value.finished === 'yes';
  const { round } = value;
  return (
    section === 'quizzes' && isObject(round) && Array.isArray(round.queue) && round.at === round.queue.length
  );
}
