/** Builds learner records for the real course, as its pages would write them. */

import { evidenceOf } from '#course/advice/evidence.ts';
import { type ModuleLevel, moduleLevel } from '#course/advice/levels.ts';
import { DONT_KNOW, drawPlacement, gradePlacement, withPlacementAnswer } from '#course/advice/placement.ts';
import { NO_HELP } from '#course/progress/help.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { startRound } from '#course/quiz/round.ts';
import { COURSE, PLACEMENT_QUESTIONS } from '#site/course/course-map.ts';
import { courseOutline } from '#site/course/progress-outline.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { placementModules } from '#site/quizzes/placement.ts';

export const course = await courseOutline('en', () => true);
export const bank = localBank('en');
export const questions = byKey(bank);
export const HOUR = 3_600_000;

/**
 * Builds a learner record from study sessions that are an hour apart. Each session is a list of
 * `[section, id, value]` entries; a value may be a function of the time.
 */
export function recordOf(...sessions) {
  let record = EMPTY_PROGRESS;
  for (const [index, entries] of sessions.entries()) {
    const nowMs = (index + 1) * HOUR;
    for (const [section, id, value] of entries)
      record = withEntry(record, section, id, typeof value === 'function' ? value(nowMs) : value, nowMs);
  }
  return record;
}

export const LESSONS = course.modules.flatMap(({ lessons }) => lessons.map(({ id }) => id));
export const LABS = course.modules.flatMap(({ lessons }) =>
  lessons.flatMap(({ labs }) => labs.map(({ id }) => id)),
);
/** Returns the ids of the questions on these lessons. */
export const idsIn = (...lessons: string[]) =>
  bank.filter(({ variants }) => lessons.includes(variants[0].lesson)).map(({ id }) => id);

/** The record entries for opening a lesson. The helpers below build entries for other activities. */
export const open = (id: string) => [
  ['place', 'lesson', id],
  ['visits', id, (at) => at],
];
export const read = (...ids: string[]) => ids.flatMap((id) => [...open(id), ['lessons', id, true]]);
export const quiz = (ids: string[], isRight: boolean) =>
  ids.map((id) => ['quizAnswers', id, (answeredAt) => ({ isRight, answeredAt })]);
export const score = (slug: string, right: number) => ['scores', slug, { right, total: 10 }];
export const lab = (id: string, help = {}) => [
  'labs',
  id,
  (finishedAt) => ({ finishedAt, ...NO_HELP, ...help }),
];
const CLEAN = { isSolved: true, isHarmless: true, isUnaided: true, isCauseRight: true };
export const drill = (id: string, result = {}) => ['drills', id, { ...CLEAN, ...result }];
export const placementEntries = (result) => [['placement', 'result', result]];
export const PASS = ['grades', '1', { finishedAt: HOUR, percent: 90, isPassed: true }];

/** The learner's skill levels after these sessions, by module number. */
export function assess(...sessions: unknown[][]): ModuleLevel[] {
  const evidence = evidenceOf(recordOf(...sessions), course);
  return course.modules.map((module) => moduleLevel(module, evidence));
}

export const MODULES = placementModules(COURSE, PLACEMENT_QUESTIONS, bank);
export const moduleOf = (lesson: string) => MODULES.find(({ lessons }) => lessons.includes(lesson))?.id;
export const answerCorrectly = (question: LocalQuestion) => rightAnswer(question, 'en');

export function takePlacement(answer, seed = 1) {
  let round = startRound(drawPlacement(bank, MODULES, seed), seed);
  for (const key of round.queue) round = withPlacementAnswer(round, answer(questions.get(key)));
  return gradePlacement(round, questions, MODULES, HOUR);
}

/** The placement result of a learner who knows these modules and answers "don't know" to all other questions. */
export const placementResultFor = (...known: string[]) =>
  takePlacement((question) =>
    known.includes(moduleOf(question.lesson)) ? answerCorrectly(question) : DONT_KNOW,
  );
