/**
 * The options for expanding a pool, which "Expand a ZFS pool" lists as "Ways to get more space". This module only
 * proposes target layouts. The planner decides which of them ZFS allows, and supplies the commands.
 */
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { usedDiskBytes } from '#simulator/zfs/planner/space.ts';
import { diskSizes, smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import type { PlanVdev, WantedVdev } from '#simulator/zfs/planner/task.ts';
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import { runSync } from '../../base/task.ts';
import { maxRackSlots } from '../pool-setup/design.ts';
import { problemsOf } from '../pool-setup/problems.ts';
import { isData, isEssential } from '../pool-setup/purpose.ts';
import { type Change, changeOf, plannedChange, taskOf, withDisks } from './change.ts';
import { largerSize, sizeToBuy } from './disk-sizes.ts';
import { type Game, replayGame } from './game.ts';
import type { Move } from './move.ts';

export const OPTION_KINDS = ['claim', 'protect', 'widen', 'add', 'larger', 'all-larger'] as const;
export type OptionKind = (typeof OPTION_KINDS)[number];

interface Proposal {
  /** The vdev that changes, or that the new one resembles. */
  readonly vdev: PlanVdev;
  readonly wanted: readonly WantedVdev[];
  /** The sizes of the disks that join the pool. */
  readonly incoming: readonly number[];
  /** How many drive bays must be free. */
  readonly bays: number;
  /** Set if the reader can choose the size of the new disks: it must exceed this. */
  readonly sizeFloor?: number;
}

export interface ExpansionOption extends Change, Proposal {
  readonly kind: OptionKind;
}

/** Proposes a target for these vdevs, with new disks of the chosen size if there is one. */
type Proposer = (
  vdevs: readonly PlanVdev[],
  size: number | undefined,
  free: readonly number[],
) => Proposal | undefined;

export const asWanted = ({ purpose, layout, disks }: PlanVdev): WantedVdev => ({
  purpose,
  layout,
  sizes: diskSizes(disks),
});

const toleranceOf = ({ layout, disks }: PlanVdev): number => toleratedFailures(layout, disks.length);

/** The vdev with the lowest value, and of several such vdevs the first. */
export const lowest = (vdevs: readonly PlanVdev[], value: (vdev: PlanVdev) => number): PlanVdev | undefined =>
  vdevs.toSorted((a, b) => value(a) - value(b))[0];

/** Gives each of the `changed` vdevs one more disk, which turns a single disk into a mirror. */
function oneDiskMore(
  vdevs: readonly PlanVdev[],
  changed: readonly PlanVdev[],
  free: readonly number[],
): Proposal | undefined {
  const sizeFor = (vdev: PlanVdev): number => {
    const own = smallestDiskBytes(vdev);
    return free.includes(own) ? own : sizeToBuy(own);
  };
  const wider = (vdev: PlanVdev): WantedVdev => ({
    purpose: vdev.purpose,
    layout: vdev.layout.type === 'disk' ? { type: 'mirror' } : vdev.layout,
    sizes: [...diskSizes(vdev.disks), sizeFor(vdev)],
  });
  const wanted = vdevs.map((vdev) => (changed.includes(vdev) ? wider(vdev) : asWanted(vdev)));
  const [vdev] = changed;
  return vdev && { vdev, wanted, incoming: changed.map(sizeFor), bays: changed.length };
}

/** Replaces every disk of the `changed` vdevs that is smaller than `size`. */
function largerDisks(
  vdevs: readonly PlanVdev[],
  changed: readonly PlanVdev[],
  chosen: number | undefined,
): Proposal | undefined {
  const sizes = changed.flatMap(({ disks }) => diskSizes(disks));
  const [sizeFloor, largest] = [Math.max(...changed.map(smallestDiskBytes)), Math.max(...sizes)];
  // A vdev with mixed sizes gains the most for the least by catching up with its largest disk.
  const proposed = isLarger(largest, sizeFloor) ? sizeToBuy(largest) : largerSize(largest);
  const size = chosen && isLarger(chosen, sizeFloor) ? chosen : proposed;
  const grown = (vdev: PlanVdev): WantedVdev => ({
    ...asWanted(vdev),
    sizes: diskSizes(vdev.disks).map((old) => (isLarger(size, old) ? size : old)),
  });
  const wanted = vdevs.map((vdev) => (changed.includes(vdev) ? grown(vdev) : asWanted(vdev)));
  const incoming = sizes.flatMap((old) => (isLarger(size, old) ? size : []));
  // A disk without redundancy must stay in its bay until it has been copied.
  const bays = changed.some((vdev) => toleranceOf(vdev) === 0) ? 1 : 0;
  const [vdev] = changed;
  return vdev && { vdev, wanted, incoming, bays, sizeFloor };
}

const PROPOSERS: Readonly<Record<Exclude<OptionKind, 'claim'>, Proposer>> = {
  protect: (vdevs, _, free) =>
    oneDiskMore(
      vdevs,
      vdevs.filter((vdev) => isEssential(vdev) && toleranceOf(vdev) === 0),
      free,
    ),
  widen(vdevs, _, free) {
    const raidz = vdevs.filter((vdev) => isData(vdev) && vdev.layout.type === 'raidz');
    const vdev = lowest(raidz, ({ disks }) => disks.length);
    return vdev && oneDiskMore(vdevs, [vdev], free);
  },
  add(vdevs, chosen, free) {
    const vdev = lowest(vdevs.filter(isData).toReversed(), (one) => -toleranceOf(one));
    if (!vdev || toleranceOf(vdev) === 0) return undefined;
    // Enough free disks of one size, such as those left from a swap, make a vdev at no cost.
    const own = smallestDiskBytes(vdev);
    const owned = [own, ...free].find(
      (size) => free.filter((one) => one === size).length >= vdev.disks.length,
    );
    const incoming = vdev.disks.map(() => chosen ?? owned ?? sizeToBuy(own));
    const wanted = [...vdevs.map(asWanted), { layout: vdev.layout, sizes: incoming }];
    return { vdev, wanted, incoming, bays: incoming.length, sizeFloor: 0 };
  },
  larger(vdevs, chosen) {
    const vdev = lowest(vdevs.filter(isData), smallestDiskBytes);
    return vdev && largerDisks(vdevs, [vdev], chosen);
  },
  'all-larger': (vdevs, chosen) =>
    vdevs.filter(isData).length > 1 ? largerDisks(vdevs, vdevs.filter(isData), chosen) : undefined,
};

/** Why the tool gives no advice for this pool: it is in trouble, or its OpenZFS version cannot have such a pool. */
export function obstructionOf({
  setup,
  version,
  trouble = 'none',
}: Game): Exclude<Game['trouble'], 'none'> | 'version' {
  if (trouble !== 'none') return trouble;
  return problemsOf({ ...setup, version }).impossible.length > 0 ? 'version' : undefined;
}

/** Claims the space that the disks already have. That changes no layout, so it needs no planner. */
function claimOf(game: Game, vdevs: readonly PlanVdev[]): ExpansionOption | undefined {
  const unclaimed = vdevs.filter((vdev) => isLarger(smallestDiskBytes(vdev), usedDiskBytes(vdev)));
  const moves = unclaimed.map(({ disks }): Move => ({ verb: 'online', target: disks[0]?.name ?? '' }));
  const [vdev] = unclaimed;
  return (
    vdev && {
      ...changeOf(game, moves),
      kind: 'claim',
      vdev,
      wanted: vdevs.map(asWanted),
      incoming: [],
      bays: 0,
    }
  );
}

/** One option for the current pool. Undefined if it does not apply, or if ZFS refuses it without `-f`. */
export function expansionOptionOf(game: Game, kind: OptionKind, size?: number): ExpansionOption | undefined {
  const { pool } = replayGame(game);
  if (obstructionOf(game)) return undefined;
  if (kind === 'claim') return claimOf(game, pool.vdevs);
  const proposal = PROPOSERS[kind](pool.vdevs, size, diskSizes(pool.free));
  if (!proposal?.incoming.length) return undefined;
  const unused = [...pool.free];
  const bought: number[] = [];
  for (const bytes of proposal.incoming) {
    const at = unused.findIndex(({ sizeBytes }) => sizeBytes === bytes);
    if (at < 0) bought.push(bytes);
    else unused.splice(at, 1);
  }
  if (game.setup.rack.length + bought.length > maxRackSlots) return undefined;
  const task = taskOf(withDisks(game, bought), proposal.wanted);
  const free = task.free.filter(({ name }) => unused.every((disk) => disk.name !== name));
  const change = runSync(plannedChange(game, { ...task, free, keepsVdevs: true }, bought));
  const isAccepted = change.attempts.every(
    ({ move, result }) => result.ok && !('isForced' in move && move.isForced),
  );
  return isAccepted && change.attempts.length > 0 ? { ...proposal, ...change, kind } : undefined;
}

export const expansionOptionsOf = (game: Game): ExpansionOption[] =>
  OPTION_KINDS.flatMap((kind) => expansionOptionOf(game, kind) ?? []);
