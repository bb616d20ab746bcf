/** How fast a scan goes: all vdevs are read side by side, and the slowest decides. */

import { spreadOf } from './blocks/readable.ts';
import { lengthOf } from './space/ranges.ts';
import { usedSpace } from './space/used-space.ts';
import type { Pool } from './types.ts';
import { leavesOf, liveTopLevels } from './vdev/tree.ts';
import type { LeafVdev, TopLevel } from './vdev/types.ts';

/** Bytes a second that a leaf is read or written with. */
export type LeafSpeed = (leaf: LeafVdev) => number;

/** What a disk does at least in one go, whatever there is to read: a scan is never through at once. */
const LEAST_MS = 200;

/** Raw bytes in use on vdevs that hold data or metadata. */
export function allocatedTotal(pool: Pool): number {
  return [...usedSpace(pool).values()].reduce((sum, ranges) => sum + lengthOf(ranges), 0);
}

/** Milliseconds for reading so many raw bytes of a vdev: its slowest member decides. */
function readingMs({ vdev }: TopLevel, bytes: number, speedOf: LeafSpeed): number {
  const slowest = Math.min(...leavesOf(vdev).map(speedOf));
  return (bytes * 1000) / (slowest * spreadOf(vdev));
}

function speedFor(bytes: number, durations: readonly number[]): number {
  return Math.max(1, Math.floor((bytes * 1000) / Math.max(LEAST_MS, ...durations)));
}

/** Bytes a second for reading everything that is allocated. */
export function scanSpeed(pool: Pool, speedOf: LeafSpeed): number {
  const used = usedSpace(pool);
  const durations = liveTopLevels(pool).map((top) =>
    readingMs(top, lengthOf(used.get(top.id) ?? []), speedOf),
  );
  return speedFor(allocatedTotal(pool), durations);
}

/** The same for one top-level vdev alone. */
export function topLevelSpeed(pool: Pool, top: TopLevel, speedOf: LeafSpeed): number {
  const bytes = lengthOf(usedSpace(pool).get(top.id) ?? []);
  return speedFor(bytes, [readingMs(top, bytes, speedOf)]);
}
