/** Computes a ZFS pool's capacity for the tool "Expand a ZFS pool". It assumes that `zpool online -e` is run. */
import { geometryOf, listedBytes, rewrittenBytes, vdevBytes } from '#simulator/zfs/planner/space.ts';
import { deflateRatio } from '#simulator/zfs/space/allocation.ts';
import type { PoolVdev } from './pool.ts';

/** The correction from the calculated size to the size in the reader's pasted `zfs list`. 0 for other pools. */
export const offsetOf = (vdevs: readonly PoolVdev[]): number =>
  vdevs.reduce((sum, { offsetBytes = 0 }) => sum + offsetBytes, 0);

/** USED plus AVAIL in `zfs list`. */
export const reportedBytes = (vdevs: readonly PoolVdev[]): number => listedBytes(vdevs) + offsetOf(vdevs);

/** How much data fits now, in blocks of 128 KiB. Old blocks in a widened RAIDZ keep their larger share of parity. */
export function usableBytes(vdevs: readonly PoolVdev[]): number {
  const extraParity = (vdev: PoolVdev): number =>
    vdev.initialBytes * (deflateRatio(geometryOf(vdev)) / deflateRatio(vdev.created) - 1);
  return vdevs.reduce((bytes, vdev) => bytes - extraParity(vdev), rewrittenBytes(vdevs) + offsetOf(vdevs));
}

/** The highest USED at which a data vdev can be removed: OpenZFS needs as much free space as the vdev provides. */
export const usageLimit = (vdevs: readonly PoolVdev[], vdev: PoolVdev): number =>
  reportedBytes(vdevs) - vdevBytes(vdev);
