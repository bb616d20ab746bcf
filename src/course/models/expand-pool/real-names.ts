/**
 * Substitutes the real names of a pasted ZFS pool into the texts and commands of "Expand a ZFS pool". Internally, the
 * pool is always `tank`, its disks are `sda`, `sdb` and so on, and its vdevs are numbered from 0.
 */
import { shellQuoted } from '../../../shell/programs/core/shell-quote.ts';
import { POOL } from './levels.ts';
import { SLOT_NAMES } from './own-pool.ts';

export interface RealNames {
  readonly pool: string;
  /** In the order of the internal names `sda`, `sdb` and so on. */
  readonly disks: readonly string[];
  /** The real number of each vdev, or `NEW` for a single disk, whose number `zpool status` does not show. */
  readonly vdevs: readonly string[];
  /** Set if something other than these names shows that the host may boot from the pool. */
  readonly mayBoot?: boolean;
}

/** Stands for a name that only the reader can know. A command that still has it fails without changing anything. */
export const NEW = 'NEW';

/** Accepts the characters of ZFS pool and udev disk names. They are safe in single quotes, and cannot start an option. */
export const isPlainName = (name: string): boolean => /^[\w/][\w.:/@+=#,%\\ -]{0,199}$/.test(name);

const POOL_PLACEHOLDER = 'POOL';
const diskPlaceholder = (slot: number): string => `DISK${slot + 1}`;

/** Replaces the names by placeholders. These no longer show whether the pool may boot, so the caller says it. */
export const anonymised = ({ disks, vdevs }: RealNames, mayBoot: boolean): RealNames => ({
  pool: POOL_PLACEHOLDER,
  disks: disks.map((_, slot) => diskPlaceholder(slot)),
  vdevs,
  ...(mayBoot && { mayBoot }),
});

export const isAnonymised = ({ pool, disks }: RealNames): boolean =>
  pool === POOL_PLACEHOLDER && disks.every((name, slot) => name === diskPlaceholder(slot));

/** Matches `tank` or `tank2`, a disk such as `sdc`, or a vdev such as `raidz1-0`. */
const MODEL_NAME = new RegExp(
  `\\b(?:${POOL}(2?)\\b|(sd[a-z]{1,2})\\b|((?:mirror|raidz\\d|draid\\S+)-)(\\d+))`,
  'g',
);

/** Matches a command up to its last argument, such as `zpool replace -w tank sda sdc`, also within a sentence. */
const COMMAND = /(\b(?:zpool|zfs)(?: [\w@=/.:-]+)+)/;

function replaceNames(text: string, names: RealNames, quote: (name: string) => string): string {
  return text.replace(MODEL_NAME, (_, suffix?: string, disk?: string, type?: string, id?: string) => {
    if (type) return type + (names.vdevs[Number(id)] ?? NEW);
    if (!disk) return quote(names.pool + suffix);
    const slot = SLOT_NAMES.indexOf(disk);
    return quote(names.disks[slot] ?? `${NEW}${slot - names.disks.length + 1}`);
  });
}

/** Within a command, a name is quoted if the shell needs that. */
export function withRealNames(text: string, names: RealNames | undefined): string {
  if (!names) return text;
  // `split` returns the commands at the odd positions.
  return text
    .split(COMMAND)
    .map((part, at) => replaceNames(part, names, at % 2 === 1 ? shellQuoted : String))
    .join('');
}
