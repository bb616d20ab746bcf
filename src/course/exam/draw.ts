/** Draws the questions of an exam from the bank. */
import { textSeed } from '#simulator/kernel/random.ts';
import { idOfKey } from '../quiz/key.ts';
import { type BankQuestion, instantiate } from '../quiz/local-bank.ts';
import { shuffledIndexes } from '../quiz/shuffle.ts';
import { BLOCKS, type Block, sizeOf } from './blueprint.ts';
import type { SeenQuestions } from './seen.ts';

/**
 * Makes questions that also appear in a lesson less likely: they move back in the shuffled pool by this fraction of
 * its length.
 */
const LESSON_PENALTY = 0.3;

const meets = (question: BankQuestion, need: Block['required'][number]) =>
  need === 'read-output' ? question.type === need : question.topics.includes(need);

const fitsLevelMix = (block: Block, drawn: readonly BankQuestion[], { level }: BankQuestion) =>
  drawn.filter((other) => other.level === level).length < block.mix[level];

/**
 * Draws one question for each required topic, within the block's mix of levels. Returns undefined if the pool has no
 * such set.
 */
function drawRequired(
  block: Block,
  pool: readonly BankQuestion[],
  drawn: readonly BankQuestion[] = [],
): readonly BankQuestion[] | undefined {
  const need = block.required[drawn.length];
  if (need === undefined) return drawn;
  for (const question of pool) {
    if (drawn.includes(question) || !meets(question, need) || !fitsLevelMix(block, drawn, question)) continue;
    const all = drawRequired(block, pool, [...drawn, question]);
    if (all) return all;
  }
  return undefined;
}

function drawBlock(block: Block, pool: readonly BankQuestion[]): readonly BankQuestion[] {
  const drawn = [...(drawRequired(block, pool) ?? [])];
  for (const question of pool)
    if (!drawn.includes(question) && fitsLevelMix(block, drawn, question)) drawn.push(question);
  // A bank that is short of one level still gives a full exam.
  return [...drawn, ...pool.filter((question) => !drawn.includes(question))].slice(0, sizeOf(block));
}

function shuffle<T>(items: readonly T[], label: string): readonly T[] {
  return shuffledIndexes(items.length, textSeed(label)).flatMap((at) => items.slice(at, at + 1));
}

const NEVER = -1;

/** Returns the key of the least recently seen variant, preferring the one that the seed selects. */
function freshestKey(question: BankQuestion, seed: number, seen: SeenQuestions): string {
  const keys = [instantiate(question, seed), ...question.variants].map(({ id }) => id);
  return keys.reduce((best, key) => ((seen.get(key) ?? NEVER) < (seen.get(best) ?? NEVER) ? key : best));
}

/**
 * The keys of the questions, block by block. As far as the blueprint allows, unseen questions come first, then unseen
 * variants of known ones, and then those that were seen longest ago.
 */
export function drawExam(
  bank: readonly BankQuestion[],
  seed: number,
  seen: SeenQuestions = new Map(),
): readonly string[] {
  const known = new Set([...seen.keys()].map(idOfKey));
  return BLOCKS.flatMap((block) => {
    const candidates = bank.filter(({ module }) => block.modules.includes(module));
    const pool = shuffle(candidates, `pool ${block.id} ${seed}`)
      .map((question, at) => ({
        question,
        isKnown: known.has(question.id),
        seenAt: seen.get(freshestKey(question, seed, seen)) ?? NEVER,
        place: at / candidates.length + (question.isInLesson ? LESSON_PENALTY : 0),
      }))
      .toSorted((a, b) => Number(a.isKnown) - Number(b.isKnown) || a.seenAt - b.seenAt || a.place - b.place)
      .map(({ question }) => question);
    return shuffle(drawBlock(block, pool), `order ${block.id} ${seed}`).map((one) =>
      freshestKey(one, seed, seen),
    );
  });
}
