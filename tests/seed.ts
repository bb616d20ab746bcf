/**
 * Property tests use fixed seeds, so that a commit always gives the same result. `TEST_SEED=n` tries other cases in
 * all of them. The default is 1.
 */
import * as fc from 'fast-check';

/** Keeps the seeds of a test with a thousand cases below 2 ** 31. */
const ROUNDS = 1_000_003;

/** @throws RangeError when the text is no integer. */
export function parseSeed(text: string | undefined): number {
  if (!text) return 1;
  if (/^-?\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
  throw new RangeError(`TEST_SEED must be an integer, such as 7, but is '${text}'.`);
}

export const TEST_SEED = parseSeed(process.env.TEST_SEED);

/** Zero by default, and never negative, because generators choose from lists by the remainder of their seed. */
const roundOf = (seed: number): number => (((seed - 1) % ROUNDS) + ROUNDS) % ROUNDS;

/** The seed for a test that has a default of its own. */
export const testSeed = (usual: number, seed = TEST_SEED): number => usual + roundOf(seed);

/** Consecutive seeds for a test that draws its cases without fast-check. By default, they begin with `first`. */
export function testSeeds(count: number, first = 0, seed = TEST_SEED): number[] {
  return Array.from({ length: count }, (_, at) => first + roundOf(seed) * count + at);
}

fc.configureGlobal({ seed: TEST_SEED });
