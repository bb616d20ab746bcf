/** Formats and parses the moves of the pool tool. A move is named by its first `zpool` command. */
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import {
  type HasPurpose,
  isAuxiliary,
  isData,
  purposeOf,
  purposeProperty,
  purposes,
} from '../pool-setup/purpose.ts';
import { POOL } from './levels.ts';

export const VDEV_TYPES = ['stripe', 'mirror', 'raidz1', 'raidz2', 'raidz3'] as const;
export type VdevType = (typeof VDEV_TYPES)[number];

export const LAYOUTS: Readonly<Record<VdevType, Layout>> = {
  stripe: { type: 'disk' },
  mirror: { type: 'mirror' },
  raidz1: { type: 'raidz', parity: 1 },
  raidz2: { type: 'raidz', parity: 2 },
  raidz3: { type: 'raidz', parity: 3 },
};

const DRAID_TYPE = /^draid([123]):(\d{1,2})d:(\d{1,2})s$/;
const isDraidType = (word = ''): word is `draid${string}` => DRAID_TYPE.test(word);

export function layoutOfMove({ type }: AddMove): Layout {
  if (!isDraidType(type)) return LAYOUTS[type];
  const [, parity = 0, data = 0, spares = 0] = DRAID_TYPE.exec(type)?.map(Number) ?? [];
  return { type: 'draid', parity, data, spares };
}

export interface AddMove extends HasPurpose {
  readonly verb: 'add';
  /** The word in front of the disks, such as `mirror` or `draid2:4d:1s`. */
  readonly type: VdevType | `draid${string}`;
  readonly disks: readonly string[];
  readonly isForced: boolean;
}

export type Move =
  | AddMove
  | { readonly verb: 'attach' | 'replace'; readonly target: string; readonly disk: string }
  | { readonly verb: 'detach' | 'remove' | 'online'; readonly target: string };

function argumentsOf(move: Move): readonly string[] {
  if (move.verb === 'online') return ['-e', POOL, move.target];
  if (move.verb !== 'add') return [POOL, move.target, ...('disk' in move ? [move.disk] : [])];
  return [
    ...(move.isForced ? ['-f'] : []),
    POOL,
    ...(isData(move) ? [] : [purposeOf(move)]),
    ...(move.type === 'stripe' ? [] : [move.type]),
    ...move.disks,
  ];
}

export function formatMove(move: Move): string {
  return ['zpool', move.verb, ...argumentsOf(move)].join(' ');
}

/** The types that the game offers for a role. */
export function typesFor(vdev: HasPurpose): readonly VdevType[] {
  if (isData(vdev)) return VDEV_TYPES;
  return isAuxiliary(vdev) ? ['stripe'] : ['stripe', 'mirror'];
}

function parseAdd(words: readonly string[], isForced: boolean): AddMove | undefined {
  const purpose = purposes.slice(1).find((known) => known === words[0]) ?? 'data';
  const vdev = purpose === 'data' ? words : words.slice(1);
  const [word] = vdev;
  const type = isDraidType(word) ? word : typesFor({ purpose }).find((known) => known === word);
  const disks = type ? vdev.slice(1) : vdev;
  return disks.length > 0
    ? { verb: 'add', ...purposeProperty({ purpose }), type: type ?? 'stripe', disks, isForced }
    : undefined;
}

/** Parses the commands of `formatMove`. */
export function parseMove(command: string): Move | undefined {
  const words = command.split(' ');
  const [program, verb, pool, ...operands] = words.filter((word) => word !== '-f' && word !== '-e');
  const [target, disk, ...extra] = operands;
  if (program !== 'zpool' || pool !== POOL || !target) return undefined;
  if (verb === 'add') return parseAdd(operands, words.includes('-f'));
  if (extra.length > 0) return undefined;
  if (disk) return verb === 'attach' || verb === 'replace' ? { verb, target, disk } : undefined;
  return verb === 'detach' || verb === 'remove' || verb === 'online' ? { verb, target } : undefined;
}

/**
 * The moves in one of the planner's commands. One `zpool add` can name several vdevs, each of which is a move. Its
 * `zpool online -e` is part of the move that made the room.
 */
export function movesIn(command: string): Move[] {
  if (command.startsWith('zpool online')) return [];
  const [start = '', ...vdevs] = command.split(/ (?=(?:mirror|raidz\d|draid\S+) )/);
  const isAddition = start.startsWith('zpool add') && vdevs.length > 0;
  return (isAddition ? vdevs.map((vdev) => `${start} ${vdev}`) : [command]).flatMap(
    (one) => parseMove(one) ?? [],
  );
}
