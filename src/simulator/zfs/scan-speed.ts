/** Scan speed: all vdevs are read in parallel, so the slowest determines the duration. */

import { stripeWidthOf } from './blocks/readable.ts';
import { lengthOf } from './space/ranges.ts';
import { usedSpace } from './space/used-space.ts';
import type { Pool } from './types.ts';
import { leavesOf, liveTopLevels } from './vdev/tree.ts';
import type { LeafVdev, TopLevel } from './vdev/types.ts';

/** Returns a leaf's throughput in bytes per second. */
export type LeafSpeed = (leaf: LeafVdev) => number;

/** Minimum duration of a scan, however little there is to read. */
const MIN_SCAN_MS = 200;

/** Raw bytes in use on vdevs that hold data or metadata. */
export function allocatedTotal(pool: Pool): number {
  return [...usedSpace(pool).values()].reduce((sum, ranges) => sum + lengthOf(ranges), 0);
}

/** Milliseconds to read `bytes` of raw space from a vdev, limited by its slowest member. */
function readingMs({ vdev }: TopLevel, bytes: number, speedOf: LeafSpeed): number {
  const slowest = Math.min(...leavesOf(vdev).map(speedOf));
  return (bytes * 1000) / (slowest * stripeWidthOf(vdev));
}

function speedFor(bytes: number, durations: readonly number[]): number {
  return Math.max(1, Math.floor((bytes * 1000) / Math.max(MIN_SCAN_MS, ...durations)));
}

/** Speed of a scan of the whole pool, in bytes per second. */
export function scanSpeed(pool: Pool, speedOf: LeafSpeed): number {
  const used = usedSpace(pool);
  const durations = liveTopLevels(pool).map((top) =>
    readingMs(top, lengthOf(used.get(top.id) ?? []), speedOf),
  );
  return speedFor(allocatedTotal(pool), durations);
}

/** Speed of a scan of one top-level vdev, in bytes per second. */
export function topLevelSpeed(pool: Pool, top: TopLevel, speedOf: LeafSpeed): number {
  const bytes = lengthOf(usedSpace(pool).get(top.id) ?? []);
  return speedFor(bytes, [readingMs(top, bytes, speedOf)]);
}
