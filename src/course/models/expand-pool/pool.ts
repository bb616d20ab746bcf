/** The planner's pool model, extended with each vdev's data. */

import { newVdev } from '#simulator/zfs/planner/space.ts';
import type { PlanState } from '#simulator/zfs/planner/state.ts';
import type { PlanDisk, PlanVdev, SizedVdev } from '#simulator/zfs/planner/task.ts';
import type { Block, Scale } from '../pool-setup/blocks.ts';

export interface PoolVdev extends SizedVdev {
  /** The data that it held before the first move. */
  readonly initialBytes: number;
  /** Its share of the difference between a pasted pool's size and the model's. */
  readonly offsetBytes?: number;
  readonly blocks: readonly Block[];
}

export interface Pool extends PlanState {
  readonly vdevs: readonly PoolVdev[];
  /** The scale at which its blocks were laid out. It stays the same when disks come and go. */
  readonly scale: Scale;
}

export function emptyVdev(vdev: PlanVdev): PoolVdev {
  return { ...newVdev(vdev), initialBytes: 0, blocks: [] };
}

export function vdevOfDisk({ vdevs }: Pick<Pool, 'vdevs'>, name: string): PoolVdev | undefined {
  return vdevs.find(({ disks }) => disks.some((disk) => disk.name === name));
}

export function isWidened({ layout, disks, created }: PoolVdev): boolean {
  return layout.type === 'raidz' && disks.length > created.disks;
}

export function allDisks({ vdevs, free }: Pick<PlanState, 'vdevs' | 'free'>): PlanDisk[] {
  return [...vdevs.flatMap(({ disks }) => disks), ...free];
}

/** Compares disks by device name, so that sdz sorts before sdaa. */
export const byName = (a: PlanDisk, b: PlanDisk): number =>
  a.name.length - b.name.length || (a.name < b.name ? -1 : 1);
