/** Capacity of a pool in the game. With autoexpand=on, each vdev is sized by its smallest disk. */
import { deflatedBytes } from '../../../simulator/zfs/allocation.ts';
import { wholeDiskBytes } from '../../../simulator/zfs/device.ts';
import type { TopLevelVdev } from '../../../simulator/zfs/layout.ts';
import { metaslabsOf } from '../../../simulator/zfs/metaslabs.ts';
import { smallestOf } from '../../../simulator/zfs/planner/state.ts';
import type { PlanVdev } from '../../../simulator/zfs/planner/task.ts';
import { poolSpace } from '../../../simulator/zfs/pool-space.ts';

function geometryOf(vdev: PlanVdev): TopLevelVdev {
  const { layout, disks, ashift } = vdev;
  return {
    layout,
    disks: disks.length,
    sectorBytes: 2 ** ashift,
    memberBytes: wholeDiskBytes(smallestOf(vdev)),
  };
}

/** For an expanded RAIDZ, this is the capacity after the old blocks have been rewritten. */
export function usableBytes(vdevs: readonly PlanVdev[]): number {
  return poolSpace(vdevs.map(geometryOf)).usableBytes;
}

/** OpenZFS removes a vdev only if the pool has as much space available as the whole vdev provides. */
export function hasSpaceToRemove(vdevs: readonly PlanVdev[], vdev: PlanVdev, usedBytes: number): boolean {
  const geometry = geometryOf(vdev);
  return usableBytes(vdevs) - usedBytes >= deflatedBytes(geometry, metaslabsOf(geometry).totalBytes);
}
