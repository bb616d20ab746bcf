/** How much data fits into a pool. Each vdev is sized by its smallest disk, because a move includes `zpool online -e`. */
import { geometryOf, listedBytes, rewrittenBytes, vdevBytes } from '../../../simulator/zfs/planner/space.ts';
import { deflateRatio } from '../../../simulator/zfs/space/allocation.ts';
import type { PoolVdev } from './pool.ts';

/** How much data fits now, in blocks of 128 KiB. Old blocks in a widened RAIDZ keep their larger share of parity. */
export function usableBytes(vdevs: readonly PoolVdev[]): number {
  const extraParity = (vdev: PoolVdev): number =>
    vdev.initialBytes * (deflateRatio(geometryOf(vdev)) / deflateRatio(vdev.created) - 1);
  return vdevs.reduce((bytes, vdev) => bytes - extraParity(vdev), rewrittenBytes(vdevs));
}

/**
 * Whether the pool has enough space to remove a data vdev. OpenZFS requires as much available space as the whole vdev
 * provides.
 */
export function hasSpaceToRemove(vdevs: readonly PoolVdev[], vdev: PoolVdev, usedBytes: number): boolean {
  return listedBytes(vdevs) - usedBytes >= vdevBytes(vdev);
}
