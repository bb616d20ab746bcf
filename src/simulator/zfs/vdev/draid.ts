/** dRAID: redundancy groups of fixed width, laid over all disks but the distributed spares (OpenZFS's vdev_draid.c). */

import { MIB, roundDown } from '../space/rounding.ts';
import type { BlockAllocation } from './layout.ts';

/** Height of the rows that groups are laid out in, on each disk. */
const ROW = 16 * MIB;
/** Bytes reserved on each disk for a later expansion. */
export const DRAID_RESERVE = 2 * ROW;

interface DraidBlock {
  /** The number of data disks per redundancy group; `parity` is the number of parity disks. */
  readonly data: number;
  readonly parity: number;
  /** Size after compression. */
  readonly blockBytes: number;
  readonly sectorBytes: number;
}

/** Sectors that a block needs: always whole stripes of its group, filled up with skip sectors (`vdev_draid_asize()`). */
export function draidAllocation({
  data: width,
  parity,
  blockBytes,
  sectorBytes,
}: DraidBlock): BlockAllocation {
  const data = Math.ceil(blockBytes / sectorBytes);
  const rows = Math.ceil(data / width);
  const allocated = rows * (width + parity);
  const padding = rows * width - data;
  return { data, parity: parity * rows, padding, allocated, efficiency: data / allocated };
}

/**
 * Returns the raw capacity of a dRAID vdev, rounded down to whole groups (`vdev_draid_open()`). `disks` excludes the
 * spares, and `leaf` is the size of each disk in bytes.
 */
export function draidBytes(disks: number, groupDisks: number, leaf: number): number {
  const rows = Math.max(0, roundDown(leaf - DRAID_RESERVE, ROW));
  return roundDown(rows * disks, groupDisks * ROW);
}
