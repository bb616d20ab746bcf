/** Computes the effect of failed disks on a pool. */
import type { PlanVdev } from '../../../simulator/zfs/planner/task.ts';
import { type Survival, survivalOf, toleratedFailures } from '../../../simulator/zfs/vdev/survival.ts';

const toleranceOf = ({ layout, disks }: PlanVdev): number => toleratedFailures(layout, disks.length);

export function poolSurvival(vdevs: readonly PlanVdev[]): Survival {
  return survivalOf(vdevs.map((vdev) => ({ disks: vdev.disks.length, tolerated: toleranceOf(vdev) })));
}

/** Whether more disks of a vdev have failed than it tolerates, which loses the whole pool. */
export function isVdevLost(vdev: PlanVdev, failed: readonly string[]): boolean {
  return vdev.disks.filter(({ name }) => failed.includes(name)).length > toleranceOf(vdev);
}

/**
 * Picks the worst disks to fail: up to `count` disks of the vdev with the least redundancy. In a tie, it takes the
 * newest vdev and its newest disks.
 */
export function worstDisks(vdevs: readonly PlanVdev[], count: number): string[] {
  const vdev = vdevs.reduce((weakest, next) => (toleranceOf(next) <= toleranceOf(weakest) ? next : weakest));
  return vdev.disks.slice(-count).map(({ name }) => name);
}
