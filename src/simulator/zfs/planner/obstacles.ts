/** Explains why no plan exists, and builds the fallback of copying to a new pool. */
import { OPENZFS_VERSIONS } from '../features.ts';
import { formatVdevSpec, vdevName } from './format.ts';
import { removalObstacle } from './moves.ts';
import { searchInSteps } from './search.ts';
import { smallestDiskBytes, takeSizes } from './state.ts';
import type { Obstacle, PlanDisk, PlanTask, PlanVdev, Rebuild, WantedVdev } from './task.ts';

function* findVersionObstacle(task: PlanTask): Generator<number, Obstacle | undefined, void> {
  for (const version of OPENZFS_VERSIONS.slice(OPENZFS_VERSIONS.indexOf(task.version) + 1)) {
    const { found } = yield* searchInSteps({ ...task, version });
    if (found === 'plan') return { rule: 'plan.needs-version', version };
  }
  return undefined;
}

function parityOf({ layout }: Pick<WantedVdev, 'layout'>): number | undefined {
  return 'parity' in layout ? layout.parity : undefined;
}

/** Returns an obstacle if this raidz or dRAID vdev cannot become any of the wanted ones. */
function parityObstacle(vdev: PlanVdev, wanted: readonly WantedVdev[]): Obstacle | undefined {
  const parity = parityOf(vdev);
  if (parity === undefined) return undefined;
  const alike = wanted.filter(({ layout }) => layout.type === vdev.layout.type);
  const sameParity = alike.filter((other) => parityOf(other) === parity);
  const because =
    alike.length === 0
      ? 'layout'
      : sameParity.length === 0
        ? 'parity'
        : sameParity.every(({ sizes }) => sizes.length < vdev.disks.length)
          ? 'width'
          : undefined;
  return because && { rule: 'plan.parity-stays', vdev: vdevName(vdev), because };
}

function sizesOf(disks: readonly PlanDisk[]): readonly number[] {
  return disks.map(({ sizeBytes }) => sizeBytes);
}

/** Returns an obstacle for each disk size of which the pool and the free disks together have too few. */
export function missingDisks({ start, free, wanted }: PlanTask): readonly Obstacle[] {
  const have = sizesOf([...free, ...start.flatMap(({ disks }) => disks)]);
  const need = wanted.flatMap(({ sizes }) => sizes);
  return [...new Set(need)].flatMap((sizeBytes): Obstacle[] => {
    const count = (sizes: readonly number[]) => sizes.filter((size) => size === sizeBytes).length;
    const missing = count(need) - count(have);
    return missing > 0 ? [{ rule: 'plan.disks-missing', sizeBytes, missing }] : [];
  });
}

function smallerDisks({ start, wanted }: PlanTask): Obstacle | undefined {
  const least = Math.min(...start.map(smallestDiskBytes));
  const isSmaller = wanted.some(({ sizes }) => sizes.some((size) => size < least));
  return isSmaller ? { rule: 'plan.smaller-disks' } : undefined;
}

/** Lists the obstacles other than missing disks, most important first. */
export function* obstaclesOf(task: PlanTask): Generator<number, readonly Obstacle[], void> {
  const later = yield* findVersionObstacle(task);
  if (later) return [later];
  const parity = task.start.map((vdev) => parityObstacle(vdev, task.wanted));
  const removal = removalObstacle(task.start, task.version);
  const surplus = task.start.length > task.wanted.length ? task.start.at(-1) : undefined;
  const found = [
    ...parity,
    surplus && removal && { rule: 'plan.vdev-stays' as const, vdev: vdevName(surplus), refusal: removal },
    smallerDisks(task),
  ].filter((obstacle) => obstacle !== undefined);
  return found.length > 0 ? found : [{ rule: 'plan.exhausted' }];
}

/** Builds the fallback plan: send a recursive snapshot to a new pool, which then takes the old pool's name. */
export function rebuildOf({ pool, free, wanted }: PlanTask): Rebuild {
  const fresh = `${pool}-new`;
  let left = free;
  let missing = 0;
  const words = wanted.map(({ layout, sizes }) => {
    const disks = takeSizes(left, sizes);
    if (!disks) missing += sizes.length;
    left = disks?.left ?? left;
    return formatVdevSpec(layout, disks?.taken.map(({ name }) => name) ?? sizes.map(() => 'DISK'));
  });
  return {
    missingDisks: missing,
    commands: [
      `zpool create -o ashift=12 ${fresh} ${words.join(' ')}`,
      `zfs snapshot -r ${pool}@move`,
      `zfs send -R ${pool}@move | zfs recv -F ${fresh}`,
      `zpool export ${pool}`,
      `zpool export ${fresh}`,
      `zpool import ${fresh} ${pool}`,
    ],
  };
}
