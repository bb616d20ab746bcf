/** The reader's own pool, and its conversion to and from the pool on which moves are made. */
import { diskName } from '../../../simulator/hardware/disk-name.ts';
import type { PlanDisk } from '../../../simulator/zfs/planner/task.ts';
import { diskCatalogue, maxRackSlots, unassignedSlots } from '../pool-design/design.ts';
import { byPurpose, purposeProperty } from '../pool-design/purpose.ts';
import { MAX_USED } from '../pool-design/rows.ts';
import type { PoolSetup } from '../pool-design/setup.ts';
import { usableBytes } from './capacity.ts';
import { createPool } from './contents.ts';
import { ASHIFT } from './levels.ts';
import { allDisks, emptyVdev, type Pool } from './pool.ts';

/** The rack has room for twice as many, so that every disk can be replaced. */
export const MAX_DISKS = 48;

export interface OwnPool extends PoolSetup {
  /** The ashift of each of `vdevs`, if they differ. */
  readonly ashifts?: readonly number[] | undefined;
}

/** The pool with which the tool opens. */
export const EXAMPLE: OwnPool = {
  rack: Array(3).fill(diskCatalogue.hdd4),
  vdevs: [{ layout: { type: 'raidz', parity: 1 }, disks: [0, 1, 2] }],
  ashift: ASHIFT,
  used: 75,
};

/** The names of the slots in the rack. */
export const SLOT_NAMES = Array.from({ length: maxRackSlots }, (_, slot) => diskName(slot));

/** Builds the initial pool and its amount of data from a setup. */
export function startOf(setup: OwnPool): { readonly pool: Pool; readonly usedBytes: number } {
  const toDisk = (place: number): PlanDisk => ({ name: diskName(place), sizeBytes: setup.rack[place] ?? 0 });
  const vdevs = setup.vdevs
    .map((vdev, at) => ({ ...vdev, ashift: setup.ashifts?.[at] ?? setup.ashift }))
    .flatMap((vdev) =>
      vdev.layout.type === 'disk' ? vdev.disks.map((disk) => ({ ...vdev, disks: [disk] })) : [vdev],
    )
    .sort(byPurpose)
    .map((vdev, id) => ({ ...vdev, id, disks: vdev.disks.map(toDisk) }));
  const usedBytes = Math.round((usableBytes(vdevs.map(emptyVdev)) * setup.used) / 100);
  return { pool: createPool(vdevs, unassignedSlots(setup).map(toDisk), usedBytes), usedBytes };
}

/** Converts the current pool to a setup that the capacity calculator can open. Disks keep their names. */
export function setupOf(pool: Pool, usedBytes: number): PoolSetup {
  const disks = allDisks(pool);
  const rack = SLOT_NAMES.map((name) => disks.find((disk) => disk.name === name)?.sizeBytes ?? 0);
  return {
    rack: rack.slice(0, rack.findLastIndex((bytes) => bytes > 0) + 1),
    vdevs: pool.vdevs.toSorted(byPurpose).map((vdev) => ({
      ...purposeProperty(vdev),
      layout: vdev.layout,
      disks: vdev.disks.map(({ name }) => SLOT_NAMES.indexOf(name)),
    })),
    ashift: pool.vdevs[0]?.ashift ?? ASHIFT,
    used: Math.min(MAX_USED, Math.round((100 * usedBytes) / usableBytes(pool.vdevs))),
  };
}
