/** Computes the effect of failed disks on a pool. */
import type { PlanDisk, PlanVdev } from '#simulator/zfs/planner/task.ts';
import { type Survival, survivalOf, toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import { isEssential } from '../pool-setup/purpose.ts';

/** How many more disks the vdev can lose. Negative once it is lost. */
function toleranceOf({ layout, disks }: PlanVdev, failed: readonly string[]): number {
  const isFailed = ({ name }: PlanDisk): boolean => failed.includes(name);
  return toleratedFailures(layout, disks.length) - disks.filter(isFailed).length;
}

/** How many disks of the data and special vdevs may fail, in addition to the `failed` ones. */
export function poolSurvival(vdevs: readonly PlanVdev[], failed: readonly string[] = []): Survival {
  return survivalOf(
    vdevs
      .filter(isEssential)
      .map((vdev) => ({ disks: vdev.disks.length, tolerated: toleranceOf(vdev, failed) })),
  );
}

/** Whether more disks of a vdev have failed than it tolerates. */
export function isVdevLost(vdev: PlanVdev, failed: readonly string[]): boolean {
  return toleranceOf(vdev, failed) < 0;
}

/** The lost vdev that takes the whole pool with it, if there is one. A pool survives without its log, cache and spares. */
export function fatalLoss<Vdev extends PlanVdev>(
  vdevs: readonly Vdev[],
  failed: readonly string[],
): Vdev | undefined {
  return vdevs.find((vdev) => isEssential(vdev) && isVdevLost(vdev, failed));
}

/**
 * Picks the worst disks to fail next: up to `count` disks of the data or special vdev with the least redundancy. In a
 * tie, it takes the newest vdev and its newest disks.
 */
export function worstDisks(
  vdevs: readonly PlanVdev[],
  count: number,
  failed: readonly string[] = [],
): string[] {
  const vdev = vdevs
    .filter(isEssential)
    .reduce((weakest, next) => (toleranceOf(next, failed) <= toleranceOf(weakest, failed) ? next : weakest));
  return vdev.disks.flatMap(({ name }) => (failed.includes(name) ? [] : name)).slice(-count);
}
