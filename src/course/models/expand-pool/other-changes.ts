/**
 * The changes that "Expand a ZFS pool" lists under "What about …", such as more parity or one disk fewer. Each is tried
 * on the reader's pool. ZFS refuses most of them, or they leave the pool less safe.
 */
import { diskName } from '#simulator/hardware/disk-name.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { hasParity } from '#simulator/zfs/planner/goal.ts';
import { diskSizes, smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import type { PlanVdev, WantedVdev } from '#simulator/zfs/planner/task.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { runSync } from '../../base/task.ts';
import { maxRackSlots } from '../pool-setup/design.ts';
import { isData } from '../pool-setup/purpose.ts';
import { type Change, changeOf, plannedChange, taskOf, withDisks } from './change.ts';
import { sizeToBuy } from './disk-sizes.ts';
import { poolSurvival } from './failure.ts';
import { type Game, replayGame } from './game.ts';
import type { Move } from './move.ts';
import { asWanted, lowest, obstructionOf } from './options.ts';

export const OTHER_CHANGE_KINDS = ['single', 'wider', 'copy', 'parity', 'raidz', 'fewer', 'remove'] as const;
export type OtherChangeKind = (typeof OTHER_CHANGE_KINDS)[number];

export interface OtherChange extends Change {
  readonly kind: OtherChangeKind;
  /** What `zpool` answers without `-f`, if the change shows the result with it. */
  readonly warning?: string | undefined;
}

interface Situation {
  readonly game: Game;
  readonly vdevs: readonly PlanVdev[];
  /** The data vdev with the fewest disks, among those with redundancy if there are any. */
  readonly vdev: PlanVdev;
  /** The name and the size of a disk that would be bought for it. */
  readonly disk: string;
  readonly size: number;
}

export const isRefused = ({ attempts }: Change): boolean => attempts.some(({ result }) => !result.ok);

function attach({ game, vdev, disk, size }: Situation): Change {
  const target = hasParity(vdev) ? vdevName(vdev) : (vdev.disks[0]?.name ?? '');
  return changeOf(game, [{ verb: 'attach', target, disk }], [size]);
}

/** Asks the planner for the vdev in another layout, with one more disk. */
function convert({ game, vdevs, vdev, size }: Situation, layout: Layout): Change {
  const converted: WantedVdev = { layout, sizes: [...diskSizes(vdev.disks), size] };
  const wanted = vdevs.map((other) => (other === vdev ? converted : asWanted(other)));
  return runSync(plannedChange(game, taskOf(withDisks(game, [size]), wanted), [size]));
}

/** Tries each change, or returns `false` if it does not apply to this pool. */
const TRIALS: Readonly<
  Record<Exclude<OtherChangeKind, 'remove'>, (at: Situation) => Omit<OtherChange, 'kind'> | false>
> = {
  // Adds a single disk as a vdev to a pool with redundancy.
  single({ game, vdevs, disk, size }) {
    if (poolSurvival(vdevs).guaranteed <= 0) return false;
    const move: Move = { verb: 'add', type: 'stripe', disks: [disk], isForced: false };
    const result = changeOf(game, [move], [size]).attempts[0]?.result;
    const warning = result?.ok === false ? result.message : undefined;
    return { ...changeOf(game, [{ ...move, isForced: true }], [size]), warning };
  },
  // Attaches a disk to a RAIDZ or dRAID. If ZFS accepts that, the tool lists it as an expansion option instead.
  wider: (at) => hasParity(at.vdev) && isRefused(attach(at)) && attach(at),
  copy: (at) => at.vdev.layout.type === 'mirror' && attach(at),
  // Adds a parity level, of which ZFS offers at most three.
  parity(at) {
    const { layout } = at.vdev;
    return 'parity' in layout && layout.parity < 3 && convert(at, { ...layout, parity: layout.parity + 1 });
  },
  raidz: (at) => at.vdev.layout.type === 'mirror' && convert(at, { type: 'raidz', parity: 1 }),
  fewer: ({ game, vdev: { disks } }) =>
    disks.length > 1 && changeOf(game, [{ verb: 'detach', target: disks.at(-1)?.name ?? '' }]),
};

/** Tries `zpool remove`. `removed` names a vdev or a disk, and defaults to the last vdev. */
export function removalOf(game: Game, removed?: string): Change {
  const { vdevs } = replayGame(game).pool;
  const names = vdevs.flatMap((one) => [...one.disks.map(({ name }) => name), vdevName(one)]);
  const target = names.find((name) => name === removed) ?? names.at(-1) ?? '';
  return changeOf(game, [{ verb: 'remove', target }]);
}

/** The changes that apply to the current pool. An unhealthy pool, or one with a full rack, gets only the removal. */
export function otherChangesOf(game: Game, removed?: string): OtherChange[] {
  const { vdevs } = replayGame(game).pool;
  const { rack } = game.setup;
  const removal: OtherChange = { kind: 'remove', ...removalOf(game, removed) };
  const singleDisksLast = ({ disks }: PlanVdev): number =>
    disks.length > 1 ? disks.length : Number.MAX_VALUE;
  const vdev = lowest(vdevs.filter(isData), singleDisksLast);
  if (!vdev || obstructionOf(game) || rack.length >= maxRackSlots) return [removal];
  const situation = {
    game,
    vdevs,
    vdev,
    disk: diskName(rack.length),
    size: sizeToBuy(smallestDiskBytes(vdev)),
  };
  return OTHER_CHANGE_KINDS.flatMap((kind) => {
    const change = kind === 'remove' ? removal : TRIALS[kind](situation);
    return change ? { ...change, kind } : [];
  });
}
