/** Pairs a pool's vdevs with those of the target, and estimates how many commands are left. */
import { attachRefusal, type MoveRefusal, removeRefusal } from '../next-moves.ts';
import type { OpenZfsVersion } from '../types.ts';
import { chooseDisks, isLarger } from './disk-choice.ts';
import { layoutKeyword } from './format.ts';
import { acceptsSize } from './space.ts';
import { diskSizes, isEssential, purposeOf } from './state.ts';
import type { PlanDisk, PlanTask, PlanVdev, SizedVdev, WantedVdev } from './task.ts';

/** The disk sizes that may fill one place in a wanted vdev. */
interface Place {
  readonly least: number;
  readonly most: number;
}

interface GoalVdev {
  readonly wanted: WantedVdev;
  /** Sorted by `most`, and then with the highest `least` first. */
  readonly places: readonly Place[];
}

export interface Goal {
  readonly task: PlanTask;
  readonly vdevs: readonly GoalVdev[];
  /** Whether a plan may remove data and special vdevs. */
  readonly canEvacuate: boolean;
  /** Caches the number of commands that turn a vdev into each of `vdevs`. */
  readonly distances: WeakMap<SizedVdev, readonly number[]>;
}

export const allDisks = ({ start, free }: PlanTask): PlanDisk[] => [
  ...start.flatMap(({ disks }) => disks),
  ...free,
];

export const hasParity = ({ layout }: Pick<PlanVdev, 'layout'>): boolean => 'parity' in layout;

/** The reason why no data or special vdev can be removed from a pool with these vdevs, however many it has. */
export function evacuationRefusal(
  vdevs: readonly PlanVdev[],
  version: OpenZfsVersion,
): MoveRefusal | undefined {
  const shapes = vdevs.filter(isEssential).map((vdev) => ({ ...vdev, disks: vdev.disks.length }));
  return removeRefusal([...shapes, ...shapes], version);
}

function goalWith(task: PlanTask, largestFor: (size: number) => number): Goal {
  const placesOf = ({ sizes }: WantedVdev): Place[] =>
    sizes
      .map((least) => ({ least, most: largestFor(least) }))
      .sort((a, b) => (a.most === b.most ? b.least - a.least : a.most - b.most));
  return {
    task,
    vdevs: task.wanted.map((wanted) => ({ wanted, places: placesOf(wanted) })),
    // A raidz forbids removals, and a removal forbids adding a raidz (`spa_vdev_add()`).
    canEvacuate:
      !task.keepsVdevs && !evacuationRefusal(task.start, task.version) && !task.wanted.some(hasParity),
    distances: new WeakMap(),
  };
}

/** The target with any disks that are large enough. */
export const looseGoal = (task: PlanTask): Goal => goalWith(task, () => Number.POSITIVE_INFINITY);

/** The target with disks that are no larger than the available sizes make necessary. */
export function closeGoal(task: PlanTask): Goal {
  const sizes = task.wanted.flatMap((vdev) => vdev.sizes);
  const chosen = chooseDisks(allDisks(task), sizes);
  return goalWith(task, (size) =>
    Math.max(size, ...chosen.map((disk, at) => (sizes[at] === size ? (disk?.sizeBytes ?? 0) : 0))),
  );
}

const fitsPlace = (size: number, { least, most }: Place): boolean =>
  !isLarger(least, size) && !isLarger(size, most);

/** Whether attaching and detaching can give the vdev the wanted purpose, layout and width. */
export function canBecome(vdev: PlanVdev, wanted: WantedVdev, version: OpenZfsVersion): boolean {
  if (purposeOf(vdev) !== purposeOf(wanted)) return false;
  if (!hasParity(vdev)) return !hasParity(wanted);
  if (layoutKeyword(vdev.layout) !== layoutKeyword(wanted.layout)) return false;
  const more = wanted.sizes.length - vdev.disks.length;
  return more === 0 || (more > 0 && !attachRefusal({ ...vdev, disks: vdev.disks.length }, version));
}

/** The number of commands that turn the vdev into the wanted one; infinite if none do. */
function distance(vdev: SizedVdev, { wanted, places }: GoalVdev, version: OpenZfsVersion): number {
  const isPossible = canBecome(vdev, wanted, version) && places.every(({ most }) => acceptsSize(vdev, most));
  if (!isPossible) return Number.POSITIVE_INFINITY;
  const sizes = diskSizes(vdev.disks).sort((a, b) => a - b);
  let kept = 0;
  for (const place of places) {
    const at = sizes.findIndex((size) => fitsPlace(size, place));
    if (at >= 0) kept += sizes.splice(at, 1).length;
  }
  const commands = Math.max(places.length, vdev.disks.length) - kept;
  return commands > 0 && isAuxiliary(vdev) ? Number.POSITIVE_INFINITY : commands;
}

/** Cache devices and spares can only be added and removed. */
export const isAuxiliary = (vdev: Pick<PlanVdev, 'purpose'>): boolean =>
  vdev.purpose === 'cache' || vdev.purpose === 'spare';

function distancesOf(goal: Goal, vdev: SizedVdev): readonly number[] {
  const found = goal.distances.get(vdev) ?? goal.vdevs.map((to) => distance(vdev, to, goal.task.version));
  goal.distances.set(vdev, found);
  return found;
}

export interface Pairing {
  /** For each vdev of the goal, the vdev of the pool that becomes it. Where there is none, it must be added. */
  readonly sources: readonly (SizedVdev | undefined)[];
  /** The vdevs that must be removed. */
  readonly surplus: readonly SizedVdev[];
  /** An estimate of the commands left: 0 exactly at the goal, and infinite if a surplus vdev is permanent. */
  readonly commands: number;
}

/** Pairs as many vdevs as possible, the most similar first (bipartite matching with a rising limit). */
export function pairVdevs(goal: Goal, vdevs: readonly SizedVdev[]): Pairing {
  const sources: (SizedVdev | undefined)[] = goal.vdevs.map(() => undefined);
  const assign = (vdev: SizedVdev, limit: number, tried: Set<number>): boolean => {
    const distances = distancesOf(goal, vdev);
    let at = distances.findIndex((steps, to) => steps <= limit && !sources[to]);
    if (at < 0) {
      at = distances.findIndex((steps, to) => {
        const other = sources[to];
        return steps <= limit && other && !tried.has(to) && assign(other, limit, tried.add(to));
      });
    }
    if (at >= 0) sources[at] = vdev;
    return at >= 0;
  };
  const limits = new Set(vdevs.flatMap((vdev) => distancesOf(goal, vdev)).filter(Number.isFinite));
  let surplus = vdevs;
  for (const limit of [...limits].sort((a, b) => a - b))
    surplus = surplus.filter((vdev) => !assign(vdev, limit, new Set()));
  const changes = sources.reduce((sum, vdev, to) => sum + (vdev ? (distancesOf(goal, vdev)[to] ?? 0) : 1), 0);
  const isStuck = !goal.canEvacuate && surplus.some(isEssential);
  return { sources, surplus, commands: isStuck ? Number.POSITIVE_INFINITY : changes + surplus.length };
}
