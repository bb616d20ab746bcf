/**
 * Stores a quiz round in the saved progress and parses it. Damaged data and newer versions are reported, never
 * thrown.
 */
import * as z from 'zod/mini';
import { matchesQuestionType } from './grade.ts';
import type { Questions, Round } from './round.ts';

/** The version of the stored format. Increase it when the meaning of the data changes. */
const VERSION = 1;

const indexes = z.array(z.int().check(z.gte(-1)));
export const answerSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('choice'), chosen: indexes }),
  z.object({ kind: z.literal('number'), typed: z.string() }),
  z.object({ kind: z.literal('order'), order: indexes }),
  z.object({ kind: z.literal('match'), rights: indexes }),
]);

const saved = z.object({
  version: z.literal(VERSION),
  round: z.object({
    seed: z.int(),
    pass: z.int().check(z.gte(1)),
    queue: z.array(z.string()).check(z.minLength(1), z.maxLength(1000)),
    at: z.int().check(z.gte(0)),
    given: z.record(z.string(), answerSchema),
    missed: z.array(z.string()).check(z.maxLength(1000)),
    size: z.int().check(z.gte(1)),
  }),
});

export type SavedRound =
  | { readonly kind: 'found'; readonly round: Round }
  /** `damaged`: the stored value is not a valid round. `newer`: a later version of the course wrote it. */
  | { readonly kind: 'none' | 'damaged' | 'newer' };

export function toSavedRound(round: Round): object {
  return { version: VERSION, round };
}

export function parseRound(stored: unknown): SavedRound {
  if (stored === undefined) return { kind: 'none' };
  const version = z.object({ version: z.int() }).safeParse(stored).data?.version ?? 0;
  if (version > VERSION) return { kind: 'newer' };
  const round = saved.safeParse(stored).data?.round;
  return round && isConsistent(round) ? { kind: 'found', round } : { kind: 'damaged' };
}

/** The round without the questions that no longer exist or whose answer does not fit. All other answers stay. */
export function withKnownQuestions(round: Round, questions: Questions): Round {
  const isKnown = (key: string) => {
    const question = questions.get(key);
    const answer = round.given[key];
    return question !== undefined && (answer === undefined || matchesQuestionType(question, answer));
  };
  const lost = new Set([...round.queue, ...round.missed].filter((key) => !isKnown(key)));
  if (lost.size === 0) return round;
  return {
    ...round,
    queue: round.queue.filter(isKnown),
    at: round.queue.slice(0, round.at).filter(isKnown).length,
    given: Object.fromEntries(Object.entries(round.given).filter(([key]) => isKnown(key))),
    missed: round.missed.filter(isKnown),
    size: Math.max(0, round.size - lost.size),
  };
}

/** Whether the answers fit the position: all questions before the current one are answered, and none after it. */
function isConsistent({ queue, at, given: answers, size }: Round): boolean {
  const isAnswered = queue.map((id) => id in answers);
  return (
    at <= queue.length &&
    queue.length <= size &&
    new Set(queue).size === queue.length &&
    isAnswered.slice(0, at).every(Boolean) &&
    !isAnswered.slice(at + 1).some(Boolean) &&
    Object.keys(answers).every((id) => queue.includes(id))
  );
}
