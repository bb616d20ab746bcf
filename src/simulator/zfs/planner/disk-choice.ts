/** Chooses disks for wanted sizes: one of the same size if there is one, otherwise the smallest larger one. */
import type { PlanDisk } from './task.ts';

/** Disks that are sold as the same size differ by less than this factor. */
const SAME_SIZE = 1.001;

export const isLarger = (bytes: number, than: number): boolean => bytes > than * SAME_SIZE;

export const smallestFirst = (disks: readonly PlanDisk[]): PlanDisk[] =>
  disks.toSorted((a, b) => a.sizeBytes - b.sizeBytes);

/** Returns a disk for each size, in the same order, and undefined where none is left that is large enough. */
export function chooseDisks(disks: readonly PlanDisk[], sizes: readonly number[]): (PlanDisk | undefined)[] {
  const left = smallestFirst(disks);
  const chosen: (PlanDisk | undefined)[] = sizes.map(() => undefined);
  const largestFirst = [...sizes.entries()].sort(([, a], [, b]) => b - a);
  const preferences: readonly ((has: number, wanted: number) => boolean)[] = [
    (has, wanted) => has === wanted,
    (has, wanted) => !isLarger(wanted, has) && !isLarger(has, wanted),
    (has, wanted) => !isLarger(wanted, has),
  ];
  for (const fits of preferences) {
    for (const [at, size] of largestFirst) {
      const found = chosen[at] ? -1 : left.findIndex(({ sizeBytes }) => fits(sizeBytes, size));
      if (found >= 0) chosen[at] = left.splice(found, 1)[0];
    }
  }
  return chosen;
}
