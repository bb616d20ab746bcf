/** Seeded random numbers for the simulator. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus, xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';
import { fnv1a } from './fnv1a.ts';
import type { KernelState } from './types.ts';

/** A signed 32-bit number from a text, for use as a deterministic seed or stream salt. */
export const textSeed = (name: string): number => fnv1a(name);

type Streams = Pick<KernelState, 'seed' | 'streams'>;

/**
 * Draws an integer in [min, max] from the random stream `name`. Each stream has its own sequence, derived from the
 * seed and the name. Its state is stored in the World, so a copy of the World draws the same numbers.
 */
export function drawInt(kernel: Streams, name: string, min: number, max: number): number {
  return drawInts(kernel, name, 1, min, max)[0] ?? min;
}

/** Equivalent to `count` calls of `drawInt`. */
export function drawInts(kernel: Streams, name: string, count: number, min: number, max: number): number[] {
  const state = kernel.streams[name];
  const generator = state ? xoroshiro128plusFromState(state) : xoroshiro128plus(kernel.seed ^ textSeed(name));
  const drawn: number[] = [];
  for (let at = 0; at < count; at++) drawn.push(uniformInt(generator, min, max));
  kernel.streams[name] = generator.getState();
  return drawn;
}
