/**
 * State transitions and grading of an exam attempt. The "build" is the practical part in which the learner sets up a
 * cluster.
 */

import { readEntry, readSection, type SavedProgress, withEntry } from '../progress/saved-progress.ts';
import type { ExamResult } from '../progress/sections.ts';
import { isRightAnswer } from '../quiz/grade.ts';
import type { Questions } from '../quiz/round.ts';
import { type Attempt, attemptSchema } from './attempt-schema.ts';
import { PRACTICAL_MINUTES, scoreWritten, WRITTEN_MINUTES } from './blueprint.ts';
import { startClock } from './clock.ts';
import {
  hasIncidents,
  incidentsOf,
  isLastIncidentFailed,
  missingIncidents,
  passedIncidents,
} from './incidents.ts';
import {
  areReportsRight,
  isPracticalPassed,
  mergeWithEarlierResult,
  metTasks,
  type PracticalResult,
  REPORTS,
  TASKS,
} from './tasks.ts';

export type { Attempt };

export const attemptId = ({ startedAt }: Attempt) => String(startedAt);

/** Returns the attempts, oldest first. Skips any that are damaged or from a later version. */
export function readAttempts(record: SavedProgress): readonly Attempt[] {
  return [...readSection(record, 'exams')]
    .flatMap(([id, value]) => {
      const { data } = attemptSchema.safeParse(value);
      return data && attemptId(data) === id ? [data] : [];
    })
    .toSorted((a, b) => a.startedAt - b.startedAt);
}

export function startAttempt(questions: readonly string[], seed: number, nowMs: number): Attempt {
  const clock = startClock(WRITTEN_MINUTES, nowMs);
  return { version: 2, startedAt: nowMs, seed, questions, answers: {}, flagged: [], at: 0, clock };
}

/**
 * Grades and closes the written part. Questions that are no longer in the bank are dropped, and unanswered ones count
 * as wrong.
 */
export function submitWritten(attempt: Attempt, bank: Questions, nowMs: number): Attempt {
  if (attempt.written) return attempt;
  const questions = attempt.questions.filter((key) => bank.has(key));
  const missed = questions.filter((key) => {
    const question = bank.get(key);
    return !question || !isRightAnswer(question, attempt.answers[key]);
  });
  const { isPassed } = scoreWritten(questions, missed);
  return { ...attempt, questions, clock: undefined, written: { finishedAt: nowMs, missed, isPassed } };
}

const NO_REPORTS = { downtimeS: '', lostS: '' };

/**
 * Returns the `repeats` field increased by one, or no field for a first build or a version 1 attempt, which does not
 * count repeats.
 */
const incrementedRepeats = (attempt: Attempt) =>
  hasIncidents(attempt) && attempt.practical ? { repeats: (attempt.practical.repeats ?? 0) + 1 } : {};

/** Starts the practical part, or restarts a failed build with empty nodes. Incidents are kept. */
export function startPractical(attempt: Attempt, seed: number, nowMs: number): Attempt {
  if (attempt.clock || isPracticalPassed(attempt.practical?.result)) return attempt;
  const practical = {
    seed,
    reports: NO_REPORTS,
    incidents: attempt.practical?.incidents,
    ...incrementedRepeats(attempt),
  };
  return { ...attempt, practical, clock: startClock(PRACTICAL_MINUTES, nowMs) };
}

/**
 * Whether the build has nothing left to repeat. Since version 2, the unmet tasks of a passed build can be repeated
 * too.
 */
const isSettled = (attempt: Attempt, result: PracticalResult) =>
  isPracticalPassed(result) && (!hasIncidents(attempt) || metTasks(result).length === TASKS.length);

export function submitPractical(attempt: Attempt, graded: PracticalResult): Attempt {
  if (!attempt.practical || attempt.practical.result) return attempt;
  const { earlier, ...practical } = attempt.practical;
  const result = earlier ? mergeWithEarlierResult(graded, earlier) : graded;
  const run = isSettled(attempt, result) ? undefined : practical.run;
  return { ...attempt, clock: undefined, practical: { ...practical, run, result } };
}

/**
 * Reopens a submitted build on the same cluster. If a reported measurement was wrong, the learner must measure a new
 * failover.
 */
export function continuePractical(attempt: Attempt, nowMs: number): Attempt {
  const { practical, clock } = attempt;
  const result = practical?.result;
  if (clock || !practical?.run || !result || isSettled(attempt, result)) return attempt;
  const earlier = hasIncidents(attempt) ? result : undefined;
  const reports = { ...NO_REPORTS };
  for (const report of REPORTS) if (earlier?.isRight[report]) reports[report] = practical.reports[report];
  const revealed = result.times &&
    !areReportsRight(result) && { revealedUntilS: result.times.backS, reports };
  return {
    ...attempt,
    practical: { ...practical, result: undefined, earlier, ...incrementedRepeats(attempt), ...revealed },
    clock: startClock(PRACTICAL_MINUTES, nowMs),
  };
}

/** How often the build was repeated and how many incidents were failed. Undefined if the attempt did not count that. */
export function repeatsOf(attempt: Attempt) {
  if (!hasIncidents(attempt)) return undefined;
  const finished = incidentsOf(attempt).filter(({ result }) => result);
  return {
    build: attempt.practical?.repeats ?? 0,
    incidents: finished.length - passedIncidents(attempt).length,
  };
}

/**
 * Returns the attempt's overall grade, or undefined while it is unfinished and can still be passed without a repeat.
 */
export function gradeOf(attempt: Attempt): ExamResult | undefined {
  const { questions, written, practical } = attempt;
  if (!written) return undefined;
  const { percent, isPassed: isWrittenPassed } = scoreWritten(questions, written.missed);
  const build = practical?.result;
  const isPassed = isWrittenPassed && isPracticalPassed(build) && missingIncidents(attempt) === 0;
  const isFailed = !isWrittenPassed || (build && !isPracticalPassed(build)) || isLastIncidentFailed(attempt);
  if (!isPassed && !isFailed) return undefined;
  const incidents = incidentsOf(attempt).map(({ result }) => result?.finishedAt ?? 0);
  return { finishedAt: Math.max((build ?? written).finishedAt, ...incidents), percent, isPassed };
}

/** Saves an attempt, with its grade once it has one. */
export function withAttempt(record: SavedProgress, attempt: Attempt, nowMs: number): SavedProgress {
  const id = attemptId(attempt);
  const saved = withEntry(record, 'exams', id, attempt, nowMs);
  const grade = gradeOf(attempt);
  return grade ? withEntry(saved, 'grades', id, grade, nowMs) : saved;
}

/** Changes the latest stored state of an attempt, which another tab may have changed or submitted. */
export function withAttemptChange(
  record: SavedProgress,
  id: string,
  change: (attempt: Attempt) => Attempt,
  nowMs: number,
): SavedProgress {
  const { data } = attemptSchema.safeParse(readEntry(record, 'exams', id));
  return data ? withAttempt(record, change(data), nowMs) : record;
}
