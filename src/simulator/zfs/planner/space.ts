/** The size of a pool. A vdev fills its smallest disk, unless it has `claimedBytes`. */
import { deflatedBytes } from '../space/allocation.ts';
import { type Metaslabs, metaslabBytes, metaslabSpace, topLevelBytes } from '../space/metaslabs.ts';
import { spaceOfVdevs } from '../space/pool-space.ts';
import { wholeDiskBytes } from '../vdev/device.ts';
import type { TopLevelVdev } from '../vdev/layout.ts';
import { isEssential, purposeOf, smallestDiskBytes } from './state.ts';
import type { PlanDisk, PlanVdev, SizedVdev } from './task.ts';

/** How much of each disk the vdev uses. */
export const usedDiskBytes = (vdev: PlanVdev): number =>
  Math.min(smallestDiskBytes(vdev), vdev.claimedBytes ?? Number.POSITIVE_INFINITY);

/** The vdev on other disks. If they make it larger, it claims all of their space. */
export function onDisks<Vdev extends PlanVdev>(vdev: Vdev, disks: readonly PlanDisk[]): Vdev {
  const hasParity = 'parity' in vdev.layout;
  const layout = hasParity ? vdev.layout : { type: disks.length === 1 ? 'disk' : 'mirror' };
  const isLarger =
    smallestDiskBytes({ disks }) > smallestDiskBytes(vdev) || (hasParity && disks.length > vdev.disks.length);
  return { ...vdev, disks, layout, ...(vdev.claimedBytes && isLarger && { claimedBytes: undefined }) };
}

export function geometryOf(vdev: PlanVdev): TopLevelVdev {
  const { layout, disks, ashift } = vdev;
  const memberBytes = wholeDiskBytes(usedDiskBytes(vdev));
  return { layout, disks: disks.length, sectorBytes: 2 ** ashift, memberBytes };
}

/** Counts the vdev as created in its present shape, unless it already has an earlier one. */
export const newVdev = (vdev: PlanVdev): SizedVdev => ({ created: geometryOf(vdev), ...vdev });

/** The size of a metaslab is fixed at creation, so a vdev grows by getting more of them. */
function metaslabsOf(vdev: SizedVdev): Metaslabs {
  const bytes = metaslabBytes(topLevelBytes(vdev.created));
  return metaslabSpace(vdev.created, Math.floor(topLevelBytes(geometryOf(vdev)) / bytes), bytes);
}

/** The vdev's SIZE in `zpool list -v`, which includes parity. */
export const rawBytes = (vdev: SizedVdev): number => metaslabsOf(vdev).totalBytes;

/** The vdev's capacity without parity. */
export const vdevBytes = (vdev: SizedVdev): number => deflatedBytes(vdev.created, rawBytes(vdev));

function bytesWith(vdevs: readonly SizedVdev[], shapeOf: (vdev: SizedVdev) => TopLevelVdev): number {
  return spaceOfVdevs(
    vdevs.filter(isEssential).map((vdev) => ({
      created: shapeOf(vdev),
      metaslabs: metaslabsOf(vdev),
      holds: purposeOf(vdev) === 'data' ? 'data' : 'metadata',
    })),
  ).usableBytes;
}

/** USED plus AVAIL in `zfs list`, which counts a raidz at its original width. */
export const listedBytes = (vdevs: readonly SizedVdev[]): number =>
  bytesWith(vdevs, ({ created }) => created);

/** The capacity once all data has been rewritten at the current width. */
export const rewrittenBytes = (vdevs: readonly SizedVdev[]): number => bytesWith(vdevs, geometryOf);

/** Whether a disk can join the vdev. It must hold its share of the metaslabs, so it may be very slightly smaller. */
export function acceptsSize(vdev: SizedVdev, sizeBytes: number): boolean {
  if (sizeBytes >= smallestDiskBytes(vdev)) return true;
  if (vdev.layout.type === 'draid') return false;
  const shrunk = { ...vdev, disks: vdev.disks.map((disk) => ({ ...disk, sizeBytes })) };
  return metaslabsOf(shrunk).count >= metaslabsOf(vdev).count;
}
