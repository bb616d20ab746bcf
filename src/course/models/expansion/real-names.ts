/**
 * The names in a pasted pool. The model always calls the pool `tank`, its disks `sda`, `sdb` and so on, and numbers its
 * vdevs from 0. The real names replace those in whatever the reader sees or copies.
 */
import { POOL } from './levels.ts';
import { SLOT_NAMES } from './own-pool.ts';

export interface RealNames {
  readonly pool: string;
  /** By slot in the rack. */
  readonly disks: readonly string[];
  /** The real number of each vdev, or `NEW` for a single disk, whose number `zpool status` does not show. */
  readonly vdevs: readonly string[];
}

/** Stands for a name that only the reader can know. A command that still has it fails without changing anything. */
export const NEW = 'NEW';

/** Names end up in commands for copying, so the shell must not find any special character in them. */
export const isPlainName = (name: string): boolean => /^[\w/][\w.:/@+-]{0,199}$/.test(name);

/** Matches `tank` or `tank2`, a disk such as `sdc`, or a vdev such as `raidz1-0`. */
const MODEL_NAME = new RegExp(
  `\\b(?:${POOL}(?=2?\\b)|(sd[a-z]{1,2})\\b|((?:mirror|raidz\\d|draid\\S+)-)(\\d+))`,
  'g',
);

export function withRealNames(text: string, names: RealNames | undefined): string {
  if (!names) return text;
  return text.replace(MODEL_NAME, (_, disk?: string, type?: string, id?: string) => {
    if (type) return type + (names.vdevs[Number(id)] ?? NEW);
    if (!disk) return names.pool;
    const slot = SLOT_NAMES.indexOf(disk);
    return names.disks[slot] ?? `${NEW}${slot - names.disks.length + 1}`;
  });
}

/** Matches the partition at the end of `ata-…-part3`, `sda3`, `nvme0n1p3` or `/dev/sda3`. */
const PARTITION = /(?:-part|(?:^|\/)(?:[sv]d[a-z]+|nvme\d+n\d+p))(\d+)$/;

/** The installer calls the boot pool `rpool` and puts it on partition 3. ZFS itself uses partition 1 of a whole disk. */
export function isBootPool({ pool, disks }: RealNames, dataSlots: readonly number[]): boolean {
  const partitions = dataSlots.map((slot) => PARTITION.exec(disks[slot] ?? '')?.[1] ?? '1');
  return /^[rb]pool$/.test(pool) || partitions.some((partition) => partition !== '1');
}
