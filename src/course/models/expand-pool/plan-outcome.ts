/** What a plan's answer means for the reader: space that larger disks leave unused, and disks that are missing. */
import { isLarger } from '#simulator/zfs/planner/disk-choice.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import type { PlanAnswer, ReachedVdev } from '#simulator/zfs/planner/task.ts';

interface SizeNote {
  readonly vdev: string;
  /** The size that the target names, and that of the smallest disk, up to which the vdev uses each disk. */
  readonly wantedBytes: number;
  readonly sizeBytes: number;
  /** The disks that are larger than the smallest, and their total excess. */
  readonly largerDisks: readonly string[];
  readonly unusedBytes: number;
}

/** Describes each vdev that wastes space, or that is larger than the target asks. */
export function sizeNotes(vdevs: readonly ReachedVdev[]): SizeNote[] {
  return vdevs.flatMap((vdev) => {
    const sizeBytes = smallestDiskBytes(vdev);
    const wantedBytes = Math.min(...vdev.wanted.sizes);
    const larger = vdev.disks.filter((disk) => isLarger(disk.sizeBytes, sizeBytes));
    if (larger.length === 0 && !isLarger(sizeBytes, wantedBytes)) return [];
    const unusedBytes = larger.reduce((sum, disk) => sum + disk.sizeBytes - sizeBytes, 0);
    const largerDisks = larger.map(({ name }) => name);
    return [{ vdev: vdevName(vdev), wantedBytes, sizeBytes, largerDisks, unusedBytes }];
  });
}

export const needsUpgrade = (answer: PlanAnswer): boolean =>
  !answer.ok && answer.obstacles.some(({ rule }) => rule === 'plan.needs-version');

/** The sizes of the disks to buy, if a lack of disks is all that stands in the way. Otherwise the list is empty. */
export function disksToBuy(answer: PlanAnswer): number[] {
  if (answer.ok) return [];
  const sizes: number[] = [];
  for (const obstacle of answer.obstacles) {
    if (obstacle.rule === 'plan.disks-missing')
      sizes.push(...Array<number>(obstacle.missing).fill(obstacle.sizeBytes));
    else if (obstacle.rule === 'plan.needs-free-disk') sizes.push(obstacle.sizeBytes);
    else if (obstacle.rule !== 'plan.smaller-disks') return [];
  }
  return sizes;
}
