/**
 * Substitutes the real names of a pasted ZFS pool into the texts and commands of "Expand a ZFS pool". Internally, the
 * pool is always `tank`, its disks are `sda`, `sdb` and so on, and its vdevs are numbered from 0.
 */
import { shellQuoted } from '#shell/programs/core/shell-quote.ts';
import { type Design, topLevelsOf } from '../pool-setup/design.ts';
import { byPurpose } from '../pool-setup/purpose.ts';
import { POOL } from './levels.ts';
import { SLOT_NAMES } from './own-pool.ts';

export interface RealNames {
  readonly pool: string;
  /** In the order of the internal names `sda`, `sdb` and so on. `NEW` for a disk that was not in the pasted text. */
  readonly disks: readonly string[];
  /** The real number of each vdev, or `NEW` if the text does not show it, as is always the case for a single disk. */
  readonly vdevs: readonly string[];
  /** Set if something other than these names shows that the host may boot from the pool. */
  readonly mayBoot?: boolean;
}

/** Stands for a name that only the reader can know. A command that still has it fails without changing anything. */
export const NEW = 'NEW';

/** Shown in place of `NEW` for a disk that the pool already has, because the reader has added it in the form. */
export const OLD = 'OLD';

/** Accepts the characters of ZFS pool and udev disk names. They are safe in single quotes, and cannot start an option. */
export const isPlainName = (name: string): boolean => /^[\w/][\w.:/@+=#,%\\ -]{0,199}$/.test(name);

const POOL_PLACEHOLDER = 'POOL';
const diskPlaceholder = (slot: number): string => `DISK${slot + 1}`;

/** Replaces the names by placeholders. These no longer show whether the pool may boot, so the caller says it. */
export const anonymised = ({ disks, vdevs }: RealNames, mayBoot: boolean): RealNames => ({
  pool: POOL_PLACEHOLDER,
  disks: disks.map((name, slot) => (name === NEW ? NEW : diskPlaceholder(slot))),
  vdevs,
  ...(mayBoot && { mayBoot }),
});

export const isAnonymised = ({ pool, disks }: RealNames): boolean =>
  pool === POOL_PLACEHOLDER && disks.every((name) => name === NEW || /^DISK\d+$/.test(name));

/** Matches `tank` or `tank2`, a disk such as `sdc`, or a vdev such as `raidz1-0`. */
const MODEL_NAME = new RegExp(
  `\\b(?:${POOL}(2?)\\b|(sd[a-z]{1,2})\\b|(mirror|raidz\\d|draid\\S+)-(\\d+))`,
  'g',
);

/** Matches a command up to its last argument, such as `zpool replace -w tank sda sdc`, also within a sentence. */
const COMMAND = /(\b(?:zpool|zfs)(?: [\w@=/.:-]+)+)/;

/**
 * The name of the disk in each slot. Disks without one are numbered, separately for those in the pool and those to buy,
 * and skip the names that the pool has.
 */
function diskNamesOf({ disks }: RealNames, { vdevs }: Pick<Design, 'vdevs'>): string[] {
  const members = new Set(vdevs.flatMap((vdev) => vdev.disks));
  const counts = { [NEW]: 0, [OLD]: 0 };
  return SLOT_NAMES.map((_, slot) => {
    const name = disks[slot] ?? NEW;
    if (name !== NEW) return name;
    const prefix = members.has(slot) ? OLD : NEW;
    do counts[prefix]++;
    while (disks.includes(prefix + counts[prefix]));
    return prefix + counts[prefix];
  });
}

export interface Naming {
  /** Puts the real names into a text. Within a command, a name is quoted if the shell needs that. */
  named(text: string): string;
  /** False if the text names a vdev that exists, but whose number is unknown. No command can be given for that. */
  canName(text: string): boolean;
}

/** `setup` is the pool before any change. Without `names`, the internal ones serve as examples. */
export function namingOf(names: RealNames | undefined, setup: Pick<Design, 'vdevs'>): Naming {
  if (!names) return { named: (text) => text, canName: () => true };
  const disks = diskNamesOf(names, setup);
  const unnumbered = topLevelsOf(setup)
    .toSorted(byPurpose)
    .flatMap(({ layout }, id) => (layout.type !== 'disk' && names.vdevs[id] === NEW ? id : []));
  const vdevNameOf = (type: string, id: number): string => {
    if (!unnumbered.includes(id)) return `${type}-${names.vdevs[id] ?? NEW}`;
    // The position, as in `mirror (1/2)`, tells such vdevs apart and cannot be taken for their number.
    return unnumbered.length > 1 ? `${type}\u00a0(${unnumbered.indexOf(id) + 1}/${unnumbered.length})` : type;
  };
  const replaceNames = (text: string, quote: (name: string) => string): string =>
    text.replace(MODEL_NAME, (match, suffix?: string, disk?: string, type?: string, id?: string) => {
      if (type) return vdevNameOf(type, Number(id));
      return quote(disk ? (disks[SLOT_NAMES.indexOf(disk)] ?? match) : names.pool + suffix);
    });
  return {
    // `split` returns the commands at the odd positions.
    named: (text) =>
      text
        .split(COMMAND)
        .map((part, at) => replaceNames(part, at % 2 === 1 ? shellQuoted : String))
        .join(''),
    canName: (text) =>
      [...text.matchAll(MODEL_NAME)].every(([, , , , id]) => !unnumbered.includes(Number(id))),
  };
}
