/** The placement test: which questions it asks, and what its answers let a learner skip. */
import { textSeed } from '#simulator/kernel/random.ts';
import type { PlacementResult, Score } from '../progress/sections.ts';
import { type Answer, isRightAnswer, isSkipped } from '../quiz/grade.ts';
import { idOfKey } from '../quiz/key.ts';
import { type BankQuestion, instantiate } from '../quiz/local-bank.ts';
import type { Questions, Round } from '../quiz/round.ts';
import { toSavedRound } from '../quiz/saved-round.ts';
import { shuffledIndexes } from '../quiz/shuffle.ts';

/** The id of the running test among the record's quizzes. */
export const PLACEMENT_QUIZ = 'placement';

export const DONT_KNOW: Answer = { kind: 'choice', chosen: [] };

export interface PlacementModule {
  readonly id: string;
  /** The module's lessons that have questions. */
  readonly lessons: readonly string[];
  /** The lessons that were added to the module after its release, with or without questions. */
  readonly added?: readonly string[];
  /** The ids of the questions to draw from. */
  readonly questions: readonly string[];
}

type Answers = Pick<PlacementResult, 'right' | 'wrong' | 'unknown'>;

/**
 * The number of correct answers needed in a module before any of its lessons can be skipped. Fewer could well be
 * luck.
 */
export const RIGHT_NEEDED = 3;

/** Returns how many questions to ask about a module: one per lesson, but at least `RIGHT_NEEDED`. */
export function questionCount({ lessons }: PlacementModule): number {
  return Math.max(RIGHT_NEEDED, lessons.length);
}

/**
 * Draws the question keys, module by module. They cover every lesson and avoid the keys in `previous` where possible.
 */
export function drawPlacement(
  bank: readonly BankQuestion[],
  modules: readonly PlacementModule[],
  seed: number,
  previous: readonly string[] = [],
): readonly string[] {
  const seen = previous.map(idOfKey);
  return modules.flatMap((module) => {
    const pool = bank.filter(({ id }) => module.questions.includes(id));
    const mixed = shuffledIndexes(pool.length, textSeed(`${module.id} ${seed}`))
      .flatMap((at) => pool[at] ?? [])
      .map((question) => ({ isSeen: seen.includes(question.id), ...instantiate(question, seed) }))
      .toSorted((a, b) => Number(a.isSeen) - Number(b.isSeen));
    const rank = (at: number) =>
      mixed.slice(0, at).filter(({ lesson }) => lesson === mixed[at]?.lesson).length;
    return mixed
      .map(({ id, isSeen }, at) => ({ id, isSeen, rank: rank(at) }))
      .toSorted((a, b) => Math.sign(a.rank) - Math.sign(b.rank) || Number(a.isSeen) - Number(b.isSeen))
      .slice(0, questionCount(module))
      .map(({ id }) => id);
  });
}

/** Stores the answer to the current question and moves on. */
export function withPlacementAnswer(round: Round, answer: Answer): Round {
  const key = round.queue[round.at];
  return key === undefined ? round : { ...round, at: round.at + 1, given: { ...round.given, [key]: answer } };
}

/** Up to this many wrong answers count as slips rather than guessing. */
const SLIPS_MAX = 5;

/**
 * Whether the learner seems to have guessed: when most answers are wrong, the right ones may well be luck. "I don't
 * know" is not a wrong answer.
 */
export const isGuessed = ({ right, wrong }: Answers) => wrong.length > Math.max(SLIPS_MAX, right.length);

/** Counts the correct answers among the questions about the given lessons. */
export function placementScore(
  lessons: readonly string[],
  { right, wrong, unknown }: Answers,
  lessonOf: (key: string) => string | undefined,
): Score {
  const count = (keys: readonly string[]): number =>
    keys.filter((key) => lessons.includes(lessonOf(key) ?? '')).length;
  return { right: count(right), total: count([...right, ...wrong, ...unknown]) };
}

/**
 * Grades the test and lists the lessons that can be skipped: those that were asked about and had only correct
 * answers, provided that luck is unlikely.
 */
export function gradePlacement(
  round: Round,
  questions: Questions,
  modules: readonly PlacementModule[],
  nowMs: number,
): PlacementResult {
  const { queue, given } = round;
  const answers: Record<keyof Answers, string[]> = { right: [], wrong: [], unknown: [] };
  for (const key of queue) {
    const question = questions.get(key);
    if (!question) continue;
    if (isSkipped(question, given[key])) answers.unknown.push(key);
    else answers[isRightAnswer(question, given[key]) ? 'right' : 'wrong'].push(key);
  }
  const scoreIn = (lessons: readonly string[]): Score =>
    placementScore(lessons, answers, (key) => questions.get(key)?.lesson);
  const isKnown = (lesson: string): boolean => {
    const { right, total } = scoreIn([lesson]);
    return total > 0 && right === total;
  };
  const isReliable = answers.right.length - answers.wrong.length >= RIGHT_NEEDED;
  const skipped = modules
    .filter(({ lessons }) => isReliable && scoreIn(lessons).right >= RIGHT_NEEDED)
    .flatMap(({ lessons }) => lessons.filter(isKnown));
  const added = modules.flatMap((module) => module.added ?? []);
  return { finishedAt: nowMs, ...answers, skipped, added, round: toSavedRound(round) };
}
