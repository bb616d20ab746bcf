/** Shuffles options, deterministically for a seed, so that their order does not give the answer away. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { textSeed } from '#simulator/kernel/random.ts';
import type { LocalQuestion } from './local-question.ts';

/** The numbers 0 … count − 1 in a shuffled order (Fisher–Yates). */
export function shuffledIndexes(count: number, seed: number): readonly number[] {
  const generator = xoroshiro128plus(seed);
  const order = Array.from({ length: count }, (_, at) => at);
  for (let at = count - 1; at > 0; at--) {
    const other = uniformInt(generator, 0, at);
    [order[at], order[other]] = [order[other] ?? other, order[at] ?? at];
  }
  return order;
}

/** How many parts of a question are shuffled: options, items, or right sides. */
function partsOf(question: LocalQuestion): number {
  switch (question.type) {
    case 'numeric':
      return 0;
    case 'order':
      return question.items.length;
    case 'match':
      return question.pairs.length;
    default:
      return question.options.length;
  }
}

/** Returns the order in which a question's options or items are shown. A sorting question never starts out solved. */
export function shownOrder(question: LocalQuestion, seed: number): readonly number[] {
  const count = partsOf(question);
  const order = shuffledIndexes(count, textSeed(`${question.id} ${seed}`));
  const isSolved = question.type === 'order' && order.every((value, at) => value === at);
  return isSolved ? [...order.slice(1), ...order.slice(0, 1)] : order;
}
