/** A quiz round: each question is asked once, and then the wrongly answered ones are repeated until none is left. */
import type { Score } from '../progress/sections.ts';
import { type Answer, grade } from './grade.ts';
import type { LocalQuestion } from './local-question.ts';

export interface Round {
  /** Decides the order of the options. */
  readonly seed: number;
  /** 1 for the first pass, 2 for the first repeat of wrong answers, and so on. */
  readonly pass: number;
  /** Question keys of this pass in the order asked. */
  readonly queue: readonly string[];
  /** The index of the current question in `queue`, or the queue's length when the pass is over. */
  readonly at: number;
  /** The graded answers of this pass, by id. */
  readonly given: Readonly<Record<string, Answer>>;
  /** Ids answered wrongly at least once in this round, in the order of the mistakes. */
  readonly missed: readonly string[];
  /** How many questions the round began with. */
  readonly size: number;
}

export function startRound(queue: readonly string[], seed: number): Round {
  return { seed, pass: 1, queue, at: 0, given: {}, missed: [], size: queue.length };
}

/** The question that is asked now; undefined when the pass is over. */
export function currentQuestionId(round: Round): string | undefined {
  return round.queue[round.at];
}

/** Records the answer to the current question. An empty or unreadable answer changes nothing. */
export function withAnswer(round: Round, question: LocalQuestion, answer: Answer): Round {
  const id = currentQuestionId(round);
  const verdict = verdictOf(question, answer);
  if (id !== question.id || id in round.given || verdict === 'unclear') return round;
  const isMissed = verdict === 'wrong' && !round.missed.includes(id);
  return {
    ...round,
    given: { ...round.given, [id]: answer },
    missed: isMissed ? [...round.missed, id] : round.missed,
  };
}

/** Moves to the next question if the current one is answered. */
export function withNext(round: Round): Round {
  const id = currentQuestionId(round);
  return id !== undefined && id in round.given ? { ...round, at: round.at + 1 } : round;
}

/**
 * Grades an answer. The language does not matter, because a number is accepted if any of its interpretations is
 * right.
 */
function verdictOf(question: LocalQuestion, answer: Answer) {
  return grade(question, answer, 'en').verdict;
}

export type Questions = ReadonlyMap<string, LocalQuestion>;

/** Ids of this pass that were answered wrongly, in the order asked. */
export function wrongIds(round: Round, questions: Questions): readonly string[] {
  return round.queue.filter((id) => {
    const question = questions.get(id);
    const answer = round.given[id];
    return question !== undefined && answer !== undefined && verdictOf(question, answer) === 'wrong';
  });
}

/** Starts the next pass with this pass's wrong answers. Does nothing if there are none or the pass is not over. */
export function withRetry(round: Round, questions: Questions): Round {
  const queue = wrongIds(round, questions);
  if (currentQuestionId(round) !== undefined || queue.length === 0) return round;
  return { ...round, pass: round.pass + 1, queue, at: 0, given: {} };
}

/** The result of the first pass, once all its questions are answered. */
export function scoreOf({ pass, queue, given, missed, size }: Round): Score | undefined {
  const isOver = pass > 1 || queue.every((id) => id in given);
  return isOver ? { right: size - missed.length, total: size } : undefined;
}
