/** Searches a metaslab for free space (`metaslab_df_alloc()`). */

import type { Range, TopLevel } from '../vdev/types.ts';
import type { Ranges } from './ranges.ts';

/** Best fit is used when a metaslab's free share or its longest free range falls below these limits. */
const BEST_FIT = { freePercent: 4, longestBytes: 128 * 1024 } as const;

/** The free ranges of one metaslab. */
export function freeWithin(free: Ranges, metaslab: Range): Ranges {
  const inside: Range[] = [];
  for (const { from, to } of free) {
    if (to <= metaslab.from) continue;
    if (from >= metaslab.to) break;
    inside.push({ from: Math.max(from, metaslab.from), to: Math.min(to, metaslab.to) });
  }
  return inside;
}

/** Whether the metaslab uses best fit instead of next fit. */
export function isBestFit(free: Ranges, metaslabBytes: number): boolean {
  const total = free.reduce((sum, { from, to }) => sum + to - from, 0);
  const longest = free.reduce((most, { from, to }) => Math.max(most, to - from), 0);
  return longest < BEST_FIT.longestBytes || total * 100 < metaslabBytes * BEST_FIT.freePercent;
}

/** The smallest range of at least `bytes`; the first one in a tie. */
export function bestFit(free: Ranges, bytes: number): Range | undefined {
  let best: Range | undefined;
  for (const range of free) {
    const length = range.to - range.from;
    if (length >= bytes && (!best || length < best.to - best.from)) best = range;
  }
  return best;
}

/** The first range of at least `bytes` from the cursor onwards. Wraps around if there is none. */
export function nextFit(free: Ranges, bytes: number, cursor: number): Range | undefined {
  for (const { from, to } of free) {
    const start = Math.max(from, cursor);
    if (to - start >= bytes) return { from: start, to };
  }
  return free.find(({ from, to }) => to - from >= bytes);
}

/** Indices of the metaslabs that the sorted ranges overlap. */
export function metaslabsInUse(
  { metaslabShift }: Pick<TopLevel, 'metaslabShift'>,
  used: Ranges,
): readonly number[] {
  const size = 2 ** metaslabShift;
  const found: number[] = [];
  for (const { from, to } of used) {
    const first = Math.max(Math.floor(from / size), (found.at(-1) ?? -1) + 1);
    for (let number = first; number * size < to; number++) found.push(number);
  }
  return found;
}
