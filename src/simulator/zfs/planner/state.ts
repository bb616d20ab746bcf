/** The planner's search states and the keys that identify equivalent ones. */

import { memoizeWeakly } from '../../kernel/memoize.ts';
import { layoutKeyword } from './format.ts';
import type { PlanDisk, PlanVdev, VdevPurpose, WantedVdev } from './task.ts';

export interface PlanState {
  readonly vdevs: readonly PlanVdev[];
  readonly free: readonly PlanDisk[];
  /** The id for the next added vdev. Ids are never reused. */
  readonly nextId: number;
  /** A vdev has been removed, so no vdev with parity can be added (`spa_vdev_add()`). */
  readonly hasRemoved?: boolean;
}

export const purposeOf = ({ purpose }: Pick<PlanVdev, 'purpose'>): VdevPurpose => purpose ?? 'data';

/** Whether the pool depends on the vdev. Log, cache and spare devices hold nothing permanent. */
export const isEssential = (vdev: Pick<PlanVdev, 'purpose'>): boolean =>
  purposeOf(vdev) === 'data' || purposeOf(vdev) === 'special';

export const diskSizes = (disks: readonly PlanDisk[]): number[] => disks.map(({ sizeBytes }) => sizeBytes);

/** A key that is equal for vdevs of the same purpose, layout and disk sizes. */
export function shapeKey(vdev: WantedVdev): string {
  return `${purposeOf(vdev)} ${layoutKeyword(vdev.layout)} ${vdev.sizes.toSorted((a, b) => a - b).join(',')}`;
}

/** Cached, because vdevs are immutable and mostly shared between states. */
export const vdevKey = memoizeWeakly((vdev: PlanVdev): string =>
  shapeKey({ ...vdev, sizes: diskSizes(vdev.disks) }),
);

/** A key for the layout, treating disks of equal size and vdevs of equal shape as interchangeable. */
export function poolKey({ vdevs }: Pick<PlanState, 'vdevs'>): string {
  return vdevs.map(vdevKey).sort().join('|');
}

/** The key that identifies a search state. States with equal keys can reach the same layouts. */
export function stateKey(state: PlanState): string {
  return (state.hasRemoved ? 'removed|' : '') + poolKey(state);
}

/** The first disk of each size. */
export function onePerSize(disks: readonly PlanDisk[]): readonly PlanDisk[] {
  return disks.filter((disk, at) => disks.findIndex(({ sizeBytes }) => sizeBytes === disk.sizeBytes) === at);
}

export function smallestDiskBytes({ disks }: Pick<PlanVdev, 'disks'>): number {
  return Math.min(...disks.map(({ sizeBytes }) => sizeBytes));
}
