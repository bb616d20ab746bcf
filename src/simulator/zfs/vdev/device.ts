/** Calculates a device's allocatable size after partitions, labels and the boot area. */
import { KIB, MIB, roundDown } from '../space/rounding.ts';

const SECTOR = 512;
/** Sizes in sectors of the backup partition table, of partition 9 and of the partition alignment. */
const [TABLE, PARTITION_9, GRID] = [34, 16384, 2048] as const;

const LABEL = 256 * KIB;
/** Total size of the four labels, two at each end of the device. */
const LABELS = 4 * LABEL;
/** Space reserved for boot code after the first two labels. */
const BOOT_AREA = 3.5 * MIB;
/** Offset of the space for blocks, after two labels and the boot area (`VDEV_LABEL_START_SIZE`). */
export const BLOCKS_FROM = 2 * LABEL + BOOT_AREA;

/**
 * Bytes of partition 1 when ZFS is given a whole disk with 512-byte sectors: it starts at 1 MiB and ends where the 8 MiB
 * of partition 9 begin (`zpool_label_disk()`). A file or a partition that is handed over is used as it is.
 */
export function wholeDiskBytes(diskBytes: number): number {
  const sectors = Math.floor(diskBytes / SECTOR);
  const partition9 = roundDown(sectors - TABLE - PARTITION_9 + 1, GRID);
  return Math.max(0, (partition9 - GRID) * SECTOR);
}

/** Bytes of a device (partition 1 of a disk, or a file) that hold blocks: without labels and boot area (`vdev_open()`). */
export function leafBytes(deviceBytes: number): number {
  return Math.max(0, roundDown(deviceBytes, LABEL) - LABELS - BOOT_AREA);
}
