/** Rates from the learner's graded answers how ready they are for each block (topic area) of the exam. */
import * as z from 'zod/mini';
import { BLOCKS, isInBlock } from '../exam/blueprint.ts';
import { dateOf, type LoggedAnswer, latestAnswers, parseLog } from '../progress/answer-log.ts';
import { PASS_PERCENT } from '../progress/progress.ts';
import { readSection, type SavedProgress, writtenAt } from '../progress/saved-progress.ts';
import { idOfKey, isPictureKey } from '../quiz/key.ts';

/** A rating's position is the number of filled segments in its bar. */
export const RATINGS = ['unknown', 'shaky', 'fair', 'solid', 'ready'] as const;
export type Rating = (typeof RATINGS)[number];

const ANSWERS_TO_RATE = 6;
const FAIR_SHARE = 0.5;
const SOLID_SHARE = PASS_PERCENT / 100;
const READY = { share: 0.8, answers: 12, days: 3 };
/** An answer's weight halves with every this many later answers. */
const HALF_LIFE_ANSWERS = 12;

const examSchema = z.object({
  answers: z.record(z.string(), z.unknown()),
  written: z.object({ finishedAt: z.number(), missed: z.array(z.string()) }),
});

function examAnswers(stored: unknown): readonly LoggedAnswer[] {
  const exam = examSchema.safeParse(stored).data;
  if (!exam) return [];
  const { finishedAt: atMs, missed } = exam.written;
  return Object.keys(exam.answers).map((key) => ({ id: idOfKey(key), atMs, isRight: !missed.includes(key) }));
}

/** All graded answers, the earliest first. A text question counts once a day, as the first answer reveals the solution. */
export function gradedAnswers(record: SavedProgress, nowMs: number): readonly LoggedAnswer[] {
  const answers = [
    ...[...readSection(record, 'practice').values()].flatMap(parseLog),
    ...[...readSection(record, 'exams').values()].flatMap(examAnswers),
    ...[...readSection(record, 'quizAnswers')].map(([id, { isRight, answeredAt }]) => ({
      id,
      atMs: answeredAt,
      isRight,
    })),
    ...[...readSection(record, 'answers')].map(([id, { isRight, wasMissed }]) => ({
      id: idOfKey(id),
      atMs: writtenAt(record, 'answers', id),
      isRight: isRight && !wasMissed,
    })),
  ];
  const first = new Map<string, LoggedAnswer>();
  for (const answer of withPossibleTimes(answers, nowMs).toSorted((a, b) => a.atMs - b.atMs)) {
    const occasion = `${answer.id} ${isPictureKey(answer.id) ? answer.atMs : dateOf(answer)}`;
    if (!first.has(occasion)) first.set(occasion, answer);
  }
  return [...first.values()];
}

/** Dates the answers that were given while the clock was ahead to just before now, and keeps their order. */
export function withPossibleTimes(answers: readonly LoggedAnswer[], nowMs: number): readonly LoggedAnswer[] {
  const ahead = answers.filter(({ atMs }) => atMs > nowMs).toSorted((a, b) => b.atMs - a.atMs);
  return [
    ...answers.filter(({ atMs }) => atMs <= nowMs),
    ...ahead.map((answer, at) => ({ ...answer, atMs: nowMs - 1 - at })),
  ];
}

/** The share of correct answers, weighted towards the latest, and smoothed by one assumed answer that scores `prior`. */
export function shareRight(answers: readonly LoggedAnswer[], prior: number): number {
  let [points, total] = [prior, 1];
  for (const [at, { isRight }] of latestAnswers(answers).entries()) {
    const weight = 0.5 ** (at / HALF_LIFE_ANSWERS);
    points += isRight ? weight : 0;
    total += weight;
  }
  return points / total;
}

function countGoodDays(answers: readonly LoggedAnswer[]): number {
  return [...new Set(answers.map(dateOf))].filter((date) => {
    const day = answers.filter((answer) => dateOf(answer) === date);
    return day.filter(({ isRight }) => isRight).length >= day.length * SOLID_SHARE;
  }).length;
}

function ratingOf(answers: readonly LoggedAnswer[]): Rating {
  if (answers.length < ANSWERS_TO_RATE) return 'unknown';
  const share = shareRight(answers, 0);
  if (share < SOLID_SHARE) return share < FAIR_SHARE ? 'shaky' : 'fair';
  const isProven = answers.length >= READY.answers && countGoodDays(answers) >= READY.days;
  return share >= READY.share && isProven ? 'ready' : 'solid';
}

/** One rating for each of `BLOCKS`. */
export function readinessOf(record: SavedProgress, nowMs: number): readonly Rating[] {
  const answers = gradedAnswers(record, nowMs);
  return BLOCKS.map((block) => ratingOf(latestAnswers(answers.filter(({ id }) => isInBlock(block, id)))));
}
