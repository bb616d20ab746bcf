/** Calculates a pool's raw, reserved (slop) and usable space from its vdevs. */

import type { Geometry, TopLevelVdev } from '../vdev/layout.ts';
import { deflatedBytes } from './allocation.ts';
import { type Metaslabs, metaslabsOf } from './metaslabs.ts';
import { GIB, MIB } from './rounding.ts';

/** The default of `spa_slop_shift`: one part in 32 is held back. */
export const SLOP_SHIFT = 5;
/** Bounds of the slop space. It takes at most half of a tiny pool. */
const SLOP = { most: 128 * GIB, least: 128 * MIB, tinyPart: 2 } as const;
/** A vdev with more metaslabs than this sets one aside for the intent log. */
const LOG_FROM = 64;

export interface PoolSpace {
  /** The raw size including parity: SIZE in `zpool list`. */
  readonly sizeBytes: number;
  /** The space reserved for the embedded log. This and the following sizes exclude parity, as in `zfs list`. */
  readonly embeddedLogBytes: number;
  /** Capacity of the data metaslabs without the embedded log. */
  readonly blockBytes: number;
  readonly slopBytes: number;
  /** `used` + `available` of the pool's root. */
  readonly usableBytes: number;
}

/** Bytes held back of a pool for its own operations (`spa_get_slop_space()`); the embedded log counts towards them. */
export function slopBytes(blockBytes: number, embeddedLogBytes = 0, shift = SLOP_SHIFT): number {
  const share = Math.min(Math.floor(blockBytes / 2 ** shift), SLOP.most);
  const lowered = share - Math.min(embeddedLogBytes, Math.floor(share / 2));
  return Math.max(lowered, Math.min(Math.floor(blockBytes / SLOP.tinyPart), SLOP.least));
}

export interface VdevSpace {
  /** The vdev's geometry at creation. */
  readonly created: Geometry;
  readonly metaslabs: Metaslabs;
  /**
   * The kind of content. `metadata` vdevs (`special` and `dedup`) count towards SIZE, and their embedded logs towards
   * the slop, but they add no usable space.
   */
  readonly holds: 'data' | 'metadata';
}

/** Sums the space of a pool's vdevs, in bytes. Do not pass log vdevs. */
export function spaceOfVdevs(vdevs: readonly VdevSpace[], slopShift = SLOP_SHIFT): PoolSpace {
  let [sizeBytes, embeddedLogBytes, blockBytes] = [0, 0, 0];
  for (const { created, metaslabs, holds } of vdevs) {
    const log = metaslabs.count > LOG_FROM ? deflatedBytes(created, metaslabs.firstBytes) : 0;
    sizeBytes += metaslabs.totalBytes;
    embeddedLogBytes += log;
    if (holds === 'data') blockBytes += deflatedBytes(created, metaslabs.totalBytes) - log;
  }
  const slop = slopBytes(blockBytes, embeddedLogBytes, slopShift);
  return { sizeBytes, embeddedLogBytes, blockBytes, slopBytes: slop, usableBytes: blockBytes - slop };
}

/** The space of a new pool that has data vdevs alone, in bytes. */
export function poolSpace(vdevs: readonly TopLevelVdev[]): PoolSpace {
  return spaceOfVdevs(vdevs.map((created) => ({ created, metaslabs: metaslabsOf(created), holds: 'data' })));
}
