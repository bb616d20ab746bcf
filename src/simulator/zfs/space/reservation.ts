/** Calculates the `refreservation` of a thick-provisioned ZFS volume. */
import type { Geometry } from '../vdev/layout.ts';
import { allocatedBytes, referenceUnits } from './allocation.ts';
import { KIB } from './rounding.ts';

/** Pointers per indirect block, its uncompressed size, and a volume's fixed number of other metadata blocks. */
const [POINTERS, INDIRECT, OWN_BLOCKS] = [1024, 128 * KIB, 7] as const;
/** Converts reference units to bytes: the 128 KiB reference block divided by 512. */
const SCALE = 256;
const MAX_COPIES = 3;

export interface Volume {
  /** The volume's size, a multiple of `blockBytes`. */
  readonly volumeBytes: number;
  /** The `volblocksize` property. */
  readonly blockBytes: number;
  /** The `copies` property. */
  readonly copies: number;
}

/** Bytes charged for the volume's data on a vdev with parity. */
function scaledBytes(geometry: Geometry, blocks: number, blockBytes: number): number {
  return Math.floor((blocks * allocatedBytes(geometry, blockBytes)) / referenceUnits(geometry)) * SCALE;
}

/** `refreservation` of a volume that is not sparse, in bytes: all its blocks and their tree (`zvol_volsize_to_reservation()`). */
export function thickReservation(
  { volumeBytes, blockBytes, copies }: Volume,
  pool: readonly Geometry[],
): number {
  const blocks = Math.floor(volumeBytes / blockBytes);
  const withParity = pool.filter(({ layout }) => layout.type === 'raidz' || layout.type === 'draid');
  const data =
    withParity.length === 0
      ? blocks * blockBytes
      : Math.max(...withParity.map((geometry) => scaledBytes(geometry, blocks, blockBytes)));
  let metadata = OWN_BLOCKS;
  for (let count = blocks; count > 1;) {
    count = Math.ceil(count / POINTERS);
    metadata += count;
  }
  return data * copies + metadata * Math.min(MAX_COPIES, copies + 1) * INDIRECT;
}
