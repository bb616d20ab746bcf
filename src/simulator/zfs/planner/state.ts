/** The planner's search states and the keys that identify equivalent ones. */
import type { Layout } from '../vdev/layout.ts';
import { layoutKeyword } from './format.ts';
import type { PlanDisk, PlanVdev, WantedVdev } from './task.ts';

export interface PlanState {
  readonly vdevs: readonly PlanVdev[];
  readonly free: readonly PlanDisk[];
  /** The id for the next added vdev. Ids are never reused. */
  readonly nextId: number;
  /** A vdev has been removed, so no vdev with parity can be added (`spa_vdev_add()`). */
  readonly hasRemoved?: boolean;
}

function shapeKey(layout: Layout, sizes: readonly number[]): string {
  return `${layoutKeyword(layout)} ${[...sizes].sort((a, b) => a - b).join(',')}`;
}

/** The cache for `vdevKey`. Vdevs are immutable and mostly shared between states. */
const vdevKeys = new WeakMap<PlanVdev, string>();

export function vdevKey(vdev: PlanVdev): string {
  const known = vdevKeys.get(vdev);
  if (known !== undefined) return known;
  const sizes = vdev.disks.map(({ sizeBytes }) => sizeBytes);
  const key = shapeKey(vdev.layout, sizes);
  vdevKeys.set(vdev, key);
  return key;
}

/** A key for the layout, treating disks of equal size and vdevs of equal shape as interchangeable. */
export function poolKey({ vdevs }: Pick<PlanState, 'vdevs'>): string {
  return vdevs.map(vdevKey).sort().join('|');
}

/** The key that identifies a search state. States with equal keys can reach the same layouts. */
export function stateKey(state: PlanState): string {
  return (state.hasRemoved ? 'removed|' : '') + poolKey(state);
}

export function wantedKey(wanted: readonly WantedVdev[]): string {
  return wanted
    .map(({ layout, sizes }) => shapeKey(layout, sizes))
    .sort()
    .join('|');
}

/** The first disk of each size. */
export function onePerSize(disks: readonly PlanDisk[]): readonly PlanDisk[] {
  return disks.filter((disk, at) => disks.findIndex(({ sizeBytes }) => sizeBytes === disk.sizeBytes) === at);
}

/** Picks one disk for each of these sizes, and returns them and the remaining disks. Undefined if a size is missing. */
export function takeSizes(
  disks: readonly PlanDisk[],
  sizes: readonly number[],
): { readonly taken: readonly PlanDisk[]; readonly left: readonly PlanDisk[] } | undefined {
  const left = [...disks];
  const taken: PlanDisk[] = [];
  for (const size of sizes) {
    const at = left.findIndex(({ sizeBytes }) => sizeBytes === size);
    const [disk] = at < 0 ? [] : left.splice(at, 1);
    if (!disk) return undefined;
    taken.push(disk);
  }
  return { taken, left };
}

export function smallestDiskBytes({ disks }: Pick<PlanVdev, 'disks'>): number {
  return Math.min(...disks.map(({ sizeBytes }) => sizeBytes));
}
