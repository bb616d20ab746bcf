/** Divides a top-level vdev into metaslabs. */
import { leafBytes } from '../vdev/device.ts';
import { draidBytes } from '../vdev/draid.ts';
import type { Geometry, TopLevelVdev } from '../vdev/layout.ts';
import { GIB, MIB, powerOfTwoAbove, roundDown, roundUp } from './rounding.ts';

const [MIN_BYTES, DEFAULT_BYTES, MAX_BYTES] = [16 * MIB, 512 * MIB, 16 * GIB] as const;
/**
 * The minimum, target and maximum number of metaslabs per vdev. Metaslabs get smaller below the minimum and larger
 * above the target.
 */
const [MIN_COUNT, TARGET_COUNT, MAX_COUNT] = [16, 200, 131_072] as const;

export interface Metaslabs {
  readonly count: number;
  /** Size of one metaslab, a power of two. dRAID loses a little of it to alignment. */
  readonly bytes: number;
  /** Usable bytes of the first metaslab; `totalBytes` covers all of them. */
  readonly firstBytes: number;
  readonly totalBytes: number;
}

/** Raw bytes of a top-level vdev before it is divided: each member counts as much as the smallest (`vdev_*_open()`). */
export function topLevelBytes({ layout, disks, sectorBytes, memberBytes }: TopLevelVdev): number {
  const leaf = leafBytes(memberBytes);
  if (layout.type === 'raidz') return roundDown(disks * leaf, sectorBytes);
  if (layout.type === 'draid') {
    const groups = draidBytes(disks - layout.spares, layout.data + layout.parity, leaf);
    return roundDown(groups, sectorBytes);
  }
  return roundDown(leaf, sectorBytes);
}

/** Metaslab size for a vdev (`vdev_metaslab_set_size()`). The target of 200 metaslabs is only approximate. */
export function metaslabBytes(vdevBytes: number): number {
  const count = Math.floor(vdevBytes / DEFAULT_BYTES);
  const perVdev = (most: number) => powerOfTwoAbove(Math.floor(vdevBytes / most));
  if (count < MIN_COUNT) return Math.max(MIN_BYTES, perVdev(MIN_COUNT));
  if (count <= TARGET_COUNT) return DEFAULT_BYTES;
  const bytes = Math.min(perVdev(TARGET_COUNT), MAX_BYTES);
  return Math.floor(vdevBytes / bytes) > MAX_COUNT ? perVdev(MAX_COUNT) : bytes;
}

/** Bytes of metaslab `at` after aligning both ends to `grid` (`vdev_draid_metaslab_init()`). */
function trimmed(at: number, bytes: number, grid: number): number {
  const start = at * bytes;
  return roundDown(bytes - (roundUp(start, grid) - start), grid);
}

/** Number of metaslabs after which the alignment pattern repeats. */
function period(bytes: number, grid: number): number {
  let count = 1;
  while ((count * bytes) % grid !== 0) count++;
  return count;
}

/** Usable space of `count` metaslabs of `bytes` each. */
export function metaslabSpace({ layout, sectorBytes }: Geometry, count: number, bytes: number): Metaslabs {
  const grid = layout.type === 'draid' ? (layout.data + layout.parity) * sectorBytes : sectorBytes;
  const round = period(bytes, grid);
  const sum = (length: number) => {
    let all = 0;
    for (let at = 0; at < length; at++) all += trimmed(at, bytes, grid);
    return all;
  };
  const totalBytes = Math.floor(count / round) * sum(round) + sum(count % round);
  return { count, bytes, firstBytes: trimmed(0, bytes, grid), totalBytes };
}

/** The metaslabs of a new top-level vdev. The rest at its end, smaller than one, is not used. */
export function metaslabsOf(vdev: TopLevelVdev): Metaslabs {
  const space = topLevelBytes(vdev);
  const bytes = metaslabBytes(space);
  return metaslabSpace(vdev, Math.floor(space / bytes), bytes);
}
