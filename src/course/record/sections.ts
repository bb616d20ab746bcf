/**
 * The sections of the learner record and their value types. Validated without a schema library, because every page
 * loads this file.
 */

import { isObject } from '../base/json.ts';
import type { Help } from './help.ts';

export interface Score {
  readonly right: number;
  readonly total: number;
}

export interface LabResult {
  readonly finishedAt: number;
  /** Hints and solutions that were shown on the way. Results since 0.3.0 count every kind of `Help`. */
  readonly hints: number;
  readonly solutions: number;
}

export interface DrillResult {
  readonly isSolved: boolean;
  /** No data was destroyed and no healthy guest was stopped. */
  readonly isHarmless: boolean;
  /** Results of version 0.2 lack the following fields. */
  readonly isCauseRight?: boolean;
  /** It was the first try at the drill, and no help was taken. */
  readonly isUnaided?: boolean;
  readonly finishedAt?: number;
}

/** Counted over all cases of a drill. `since`: when the first help was taken. */
export type DrillHelp = Help & { readonly since: number };

export interface ExamResult {
  readonly finishedAt: number;
  /** Share of right answers in the written part, 0 to 100. */
  readonly percent: number;
  /** Both parts are passed. */
  readonly isPassed: boolean;
}

/** The questions are given by their keys. */
export interface PlacementResult {
  readonly finishedAt: number;
  readonly right: readonly string[];
  readonly wrong: readonly string[];
  /** Answered with "I don't know". */
  readonly unknown: readonly string[];
  /** The ids of the lessons that the learner can skip. */
  readonly skipped: readonly string[];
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
  /** By lesson id: it was read. */
  readonly lessons: true;
  /** `lesson`: the id of the lesson that was opened last. */
  readonly place: string;
  /** By lesson id: when it was last opened. */
  readonly visits: number;
  /** By question id: the latest answer to a check in a lesson. `wasMissed`: an earlier one was wrong. */
  readonly answers: { readonly isRight: boolean; readonly wasMissed?: boolean };
  /** By question id: the latest answer in the first pass of a quiz. */
  readonly quizAnswers: { readonly isRight: boolean; readonly answeredAt: number };
  /** `result`: the latest finished placement test. */
  readonly placement: PlacementResult;
  /** By lab id: it was finished. */
  readonly labs: LabResult;
  /** By activity: work in progress, as the fields of a link. */
  readonly runs: Readonly<Record<string, string>>;
  /** By quiz name: the current round. */
  readonly quizzes: object;
  /** By quiz name: the best first pass. */
  readonly scores: Score;
  /** By card id: its schedule. */
  readonly cards: { readonly due: number };
  /** `bet`: the text of `writeBet`. */
  readonly bet: string;
  /** By drill id: the best attempt. */
  readonly drills: DrillResult;
  /** By drill id: the help taken so far. */
  readonly help: DrillHelp;
  /** By attempt id: questions, answers and times. */
  readonly exams: object;
  /** By attempt id: the result, once it is decided. */
  readonly grades: ExamResult;
  /** `lab`, `exam`: the latest failover that the learner measured there. */
  readonly measurements: Measurement;
  /** By exercise id: the latest check of pasted output. It never counts as a finished lab. */
  readonly pasted: PastedResult;
}

export type Section = keyof Values;

const COUNT_MAX = 8.64e15;

/** A count, or a time that `Date` can hold. */
export const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= COUNT_MAX;

const isText = (value: unknown) => typeof value === 'string';
const isTextList = (value: unknown) => Array.isArray(value) && value.every(isText);
const isFlag = (value: unknown) => typeof value === 'boolean';
const isAmount = (value: unknown) => typeof value === 'number' && value >= 0 && value < 1e9;
const isPercent = (value: unknown) => typeof value === 'number' && value >= 0 && value <= 100;

type Check = (value: unknown) => boolean;

const shape =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value) =>
    isObject(value) && Object.entries(fields).every(([name, check]) => check(value[name]));

const isScore = (value: unknown): value is Score =>
  isObject(value) &&
  isCount(value.right) &&
  isCount(value.total) &&
  value.total > 0 &&
  value.right <= value.total;

const CHECKS: Readonly<Record<Section, Check>> = {
  lessons: (value) => value === true,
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
  }),
  labs: shape({ finishedAt: isCount, hints: isCount, solutions: isCount }),
  runs: (value) => isObject(value) && Object.values(value).every(isText),
  quizzes: isObject,
  scores: isScore,
  cards: shape({ due: isCount }),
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

const isSection = (name: string): name is Section => Object.hasOwn(CHECKS, name);

export function isSectionValue<S extends Section>(section: S, value: unknown): value is Values[S] {
  return CHECKS[section](value);
}

/** Null marks a removed entry. A section that a later version added is kept as it is. */
export function isStorable(section: string, value: unknown): boolean {
  return value === null || (isSection(section) ? isSectionValue(section, value) : value !== undefined);
}

/** No harm counts most, then no help, then the right cause. A result that did not record its help ranks in between. */
function drillRank({ isSolved, isHarmless, isUnaided, isCauseRight }: DrillResult): number {
  const aid = isUnaided === undefined ? 2 : isUnaided ? 4 : 0;
  return isSolved ? 1 + (isHarmless ? 8 : 0) + aid + (isCauseRight ? 1 : 0) : 0;
}

/** Of two entries with one id, the higher rank wins, and then the later one. */
export function rankOf(section: string, value: unknown): number {
  if (section === 'scores' && isScore(value)) return value.right / value.total;
  if (section === 'drills' && isSectionValue(section, value)) return drillRank(value);
  // The earliest help decides whether a result was a first try.
  if (section === 'help' && isSectionValue(section, value)) return COUNT_MAX - value.since;
  return 0;
}
