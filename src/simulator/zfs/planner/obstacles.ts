/** Explains why there is no plan. */
import { OPENZFS_VERSIONS } from '../features.ts';
import { chooseDisks, isLarger, smallestFirst } from './disk-choice.ts';
import { layoutKeyword, vdevName } from './format.ts';
import {
  allDisks,
  canBecome,
  evacuationRefusal,
  type Goal,
  hasParity,
  looseGoal,
  pairVdevs,
} from './goal.ts';
import { searchInSteps } from './search.ts';
import { acceptsSize, listedBytes, newVdev } from './space.ts';
import { diskSizes, isEssential, purposeOf, shapeKey, smallestDiskBytes } from './state.ts';
import type { Obstacle, PlanTask, PlanVdev, SizedVdev } from './task.ts';

const pairingOf = (task: PlanTask) => pairVdevs(looseGoal(task), task.start.map(newVdev));

const laterVersions = ({ version }: PlanTask) =>
  OPENZFS_VERSIONS.slice(OPENZFS_VERSIONS.indexOf(version) + 1);

/** Why a raidz or dRAID cannot become any of the vdevs that are wanted and not yet spoken for. */
function parityObstacle(vdev: PlanVdev, open: PlanTask['wanted']): Obstacle {
  const alike = open.filter(({ layout }) => layout.type === vdev.layout.type);
  const same = alike.filter(({ layout }) => layoutKeyword(layout) === layoutKeyword(vdev.layout));
  const isOtherParity = ({ layout }: Pick<PlanVdev, 'layout'>): boolean =>
    'parity' in layout && 'parity' in vdev.layout && layout.parity !== vdev.layout.parity;
  const isNarrower = same.some(({ sizes }) => sizes.length < vdev.disks.length);
  const because = isNarrower ? 'width' : same.length === 0 && alike.some(isOtherParity) ? 'parity' : 'layout';
  return { rule: 'plan.parity-stays', vdev: vdevName(vdev), because };
}

/** The vdevs that can neither be removed nor become one of the wanted ones. */
function layoutObstacles(task: PlanTask): readonly Obstacle[] {
  if (Number.isFinite(pairingOf(task).commands)) return [];
  const later = laterVersions(task);
  const version = later.find((one) => Number.isFinite(pairingOf({ ...task, version: one }).commands));
  if (version) return [{ rule: 'plan.needs-version', version }];
  // Name only what an upgrade would not solve.
  const newest = later.at(-1) ?? task.version;
  const { surplus, sources } = pairingOf({ ...task, version: newest });
  const open = task.wanted.filter((_, at) => !sources[at]);
  const refusal = evacuationRefusal(task.start, newest);
  return surplus.filter(isEssential).map((vdev): Obstacle => {
    if (hasParity(vdev)) return parityObstacle(vdev, open);
    return refusal
      ? { rule: 'plan.vdev-stays', vdev: vdevName(vdev), purpose: purposeOf(vdev), refusal }
      : { rule: 'plan.removal-and-parity', vdev: vdevName(vdev) };
  });
}

function missingDisks(task: PlanTask, sizes: readonly number[]): readonly Obstacle[] {
  const chosen = chooseDisks(allDisks(task), sizes);
  const missing = sizes.filter((_, at) => !chosen[at]);
  return [...new Set(missing)].map((sizeBytes) => ({
    rule: 'plan.disks-missing',
    sizeBytes,
    missing: missing.filter((size) => size === sizeBytes).length,
  }));
}

export const smallerDisks = (vdev: PlanVdev): Obstacle => ({
  rule: 'plan.smaller-disks',
  vdev: vdevName(vdev),
  sizeBytes: smallestDiskBytes(vdev),
});

/**
 * The disks that are missing. A permanent vdev cannot shrink, so it needs disks of its own size even if the target
 * names smaller ones. `counts` selects the vdevs for which that is taken into account.
 */
function diskObstacles(task: PlanTask, counts: (vdev: SizedVdev) => boolean): readonly Obstacle[] {
  const { canEvacuate } = looseGoal(task);
  const { sources } = pairingOf(task);
  const available = diskSizes(allDisks(task));
  const tooLarge = new Set<SizedVdev>();
  const sizes = task.wanted.flatMap((wanted, at) => {
    const vdev = sources[at];
    if (!vdev || canEvacuate || !isEssential(vdev) || !counts(vdev)) return wanted.sizes;
    const least = Math.min(...available.filter((size) => acceptsSize(vdev, size)));
    if (wanted.sizes.some((size) => isLarger(least, size))) tooLarge.add(vdev);
    return wanted.sizes.map((size) => (isLarger(least, size) ? least : size));
  });
  const missing = missingDisks(task, sizes);
  return missing.length > 0 ? [...missing, ...[...tooLarge].map(smallerDisks)] : [];
}

/** A vdev that has grown has slightly more space than a new one, because its metaslabs are smaller. */
const GROWN_MARGIN = 1.02;

/** Whether the data would not fit even if every wanted vdev had the largest disks that the goal allows. */
export function isTooFull({ task, vdevs, canEvacuate }: Goal): boolean {
  const available = smallestFirst(allDisks(task));
  const ashift = task.start[0]?.ashift ?? 12;
  const largest = vdevs.map(({ wanted, places }) => {
    const most = Math.min(...places.map((place) => place.most));
    const disks = available
      .slice(-places.length)
      .map((disk) => ({ ...disk, sizeBytes: Math.min(disk.sizeBytes, most) }));
    return newVdev({ ...wanted, id: 0, ashift, disks });
  });
  return canEvacuate && task.usedBytes > listedBytes(largest) * GROWN_MARGIN;
}

/** The obstacles that rule out every plan, and that need no search. */
export function provenObstacles(task: PlanTask): readonly Obstacle[] {
  const hasOneFuture = (vdev: SizedVdev): boolean =>
    new Set(task.wanted.filter((wanted) => canBecome(vdev, wanted, task.version)).map(shapeKey)).size === 1;
  const found = [...layoutObstacles(task), ...diskObstacles(task, hasOneFuture)];
  return found.length === 0 && isTooFull(looseGoal(task)) ? [{ rule: 'plan.no-space' }] : found;
}

/** After a search has failed, looks for one change to the task that would give it a plan. */
export function* likelyObstacles(task: PlanTask): Generator<number, readonly Obstacle[], void> {
  const missing = diskObstacles(task, () => true);
  if (missing.length > 0) return missing;
  const { canEvacuate } = looseGoal(task);
  const sizeBytes = Math.max(...diskSizes(allDisks(task)));
  const changes: [Obstacle, Partial<PlanTask>][] = [];
  const version = laterVersions(task).find((one) => looseGoal({ ...task, version: one }).canEvacuate);
  if (!canEvacuate && version) changes.push([{ rule: 'plan.needs-version', version }, { version }]);
  if (canEvacuate && task.usedBytes > 0) changes.push([{ rule: 'plan.no-space' }, { usedBytes: 0 }]);
  const free = [...task.free, { name: 'DISK', sizeBytes }];
  changes.push([{ rule: 'plan.needs-free-disk', sizeBytes }, { free }]);
  for (const [obstacle, change] of changes) {
    const { found } = yield* searchInSteps(looseGoal({ ...task, ...change }));
    if (found === 'plan') return [obstacle];
  }
  return [];
}
