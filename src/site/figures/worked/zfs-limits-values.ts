/** Module 6: the usable capacity of six disks after padding, deflation and slop space. */
import { blockAllocation, deflateRatio } from '#simulator/zfs/space/allocation.ts';
import { poolSpace } from '#simulator/zfs/space/pool-space.ts';
import { wholeDiskBytes } from '#simulator/zfs/vdev/device.ts';
import type { Geometry, Layout } from '#simulator/zfs/vdev/layout.ts';
import { terabytes, type WorkedValue } from './worked-value.ts';

const [KIB, TIB] = [2 ** 10, 2 ** 40];
/** The sector size at `ashift=12`. */
const SECTOR_BYTES = 4 * KIB;
/** The denominator of the deflate ratio. */
const DEFLATE_WHOLE = 512;

function tebibytes(bytes: number, decimals: number): WorkedValue {
  return { value: bytes / TIB, unit: 'TiB', decimals };
}

function geometry(layout: Layout, disks: number): Geometry {
  return { layout, disks, sectorBytes: SECTOR_BYTES };
}

function raidz(parity: number, disks: number): Geometry {
  return geometry({ type: 'raidz', parity }, disks);
}

/** Returns the bytes available to datasets in a new pool of these vdevs, built from whole disks of this size. */
function usableBytes(vdevs: readonly Geometry[], diskBytes: number): number {
  return poolSpace(vdevs.map((vdev) => ({ ...vdev, memberBytes: wholeDiskBytes(diskBytes) }))).usableBytes;
}

function efficiency(vdev: Geometry, blockKib: number): number {
  return blockAllocation(vdev, blockKib * KIB).efficiency;
}

function deflate(vdev: Geometry): number {
  return deflateRatio(vdev) / DEFLATE_WHOLE;
}

/** The space that `zfs list` reports per byte of data at this block size. */
function usedPerByte(vdev: Geometry, blockKib: number): number {
  return deflate(vdev) / efficiency(vdev, blockKib);
}

/** The actual size of a disk sold as 4 TB, as used in the recordings. */
const REAL_DISK_BYTES = 4_000_787_030_016;
const six = raidz(2, 6);
const sixUsable = usableBytes([six], REAL_DISK_BYTES);
const small = usedPerByte(six, 8);
const mirror = geometry({ type: 'mirror' }, 2);
const mirrorsUsable = usableBytes([mirror, mirror, mirror], REAL_DISK_BYTES);

export const zfsLimitsValues = {
  'six.usable': tebibytes(sixUsable, 2),
  'six.usable-tb': terabytes(sixUsable, 1),
  'six.small-tb': terabytes(sixUsable / small, 1),
  'mirrors.usable-tb': terabytes(mirrorsUsable, 1),
};
