/** The capacity of a pool. Each vdev is sized by its smallest disk, because a move includes `zpool online -e`. */

import type { PlanDisk } from '../../../simulator/zfs/planner/task.ts';
import { deflatedBytes, deflateRatio } from '../../../simulator/zfs/space/allocation.ts';
import {
  type Metaslabs,
  metaslabBytes,
  metaslabSpace,
  topLevelBytes,
} from '../../../simulator/zfs/space/metaslabs.ts';
import { spaceOfVdevs } from '../../../simulator/zfs/space/pool-space.ts';
import { leafBytes, wholeDiskBytes } from '../../../simulator/zfs/vdev/device.ts';
import { isData, isEssential } from '../pool-design/purpose.ts';
import { geometryOf, type PoolVdev } from './pool.ts';

/** Returns a vdev's metaslabs. Their size is fixed at creation, so a vdev grows by getting more of them. */
function metaslabsOf(vdev: PoolVdev): Metaslabs {
  const bytes = metaslabBytes(topLevelBytes(vdev.created));
  return metaslabSpace(vdev.created, Math.floor(topLevelBytes(geometryOf(vdev)) / bytes), bytes);
}

export const vdevBytes = (vdev: PoolVdev): number =>
  deflatedBytes(vdev.created, metaslabsOf(vdev).totalBytes);

function bytesWith(vdevs: readonly PoolVdev[], shapeOf: (vdev: PoolVdev) => PoolVdev['created']): number {
  return spaceOfVdevs(
    vdevs.filter(isEssential).map((vdev) => ({
      created: shapeOf(vdev),
      metaslabs: metaslabsOf(vdev),
      holds: isData(vdev) ? 'data' : 'metadata',
    })),
  ).usableBytes;
}

/** USED plus AVAIL in `zfs list`, which counts a RAIDZ at its original width. */
export const listedBytes = (vdevs: readonly PoolVdev[]): number => bytesWith(vdevs, ({ created }) => created);

/** The capacity once all data has been rewritten. */
export const rewrittenBytes = (vdevs: readonly PoolVdev[]): number => bytesWith(vdevs, geometryOf);

/** How much data fits now, in blocks of 128 KiB. Old blocks in a widened RAIDZ keep their larger share of parity. */
export function usableBytes(vdevs: readonly PoolVdev[]): number {
  const extraParity = (vdev: PoolVdev): number =>
    vdev.initialBytes * (deflateRatio(geometryOf(vdev)) / deflateRatio(vdev.created) - 1);
  return vdevs.reduce((bytes, vdev) => bytes - extraParity(vdev), rewrittenBytes(vdevs));
}

/**
 * Whether a disk is large enough to join a vdev. It must hold its share of the metaslabs, so it may be very slightly
 * smaller than the others.
 */
export function isLargeEnough(vdev: PoolVdev, { sizeBytes }: PlanDisk): boolean {
  const shares = vdev.layout.type === 'raidz' ? vdev.disks.length : 1;
  return leafBytes(wholeDiskBytes(sizeBytes)) * shares >= metaslabsOf(vdev).totalBytes;
}

/**
 * Whether the pool has enough space to remove a data vdev. OpenZFS requires as much available space as the whole vdev
 * provides.
 */
export function hasSpaceToRemove(vdevs: readonly PoolVdev[], vdev: PoolVdev, usedBytes: number): boolean {
  return listedBytes(vdevs) - usedBytes >= vdevBytes(vdev);
}
