/** The pools for free play in the expansion game: two examples, or one that the user defines. */
import { diskName } from '../../../simulator/hardware/disk-name.ts';
import type { PlanDisk } from '../../../simulator/zfs/planner/task.ts';
import { diskCatalogue, maxRackSlots, unassignedSlots } from '../pool-design/design.ts';
import { hasDraid, type SetupProblem, sizeProblem } from '../pool-design/handover.ts';
import { byPurpose, isData, purposeProperty } from '../pool-design/purpose.ts';
import type { PoolSetup } from '../pool-design/setup.ts';
import { usableBytes } from './capacity.ts';
import { createPool } from './contents.ts';
import { ASHIFT } from './levels.ts';
import { allDisks, emptyVdev, type Pool } from './pool.ts';

export const MAX_DISKS = 24;
export const MAX_USED = 95;

const { hdd4, hdd8 } = diskCatalogue;

export const EXAMPLE_IDS = ['raidz', 'mirror'] as const;
export type ExampleId = (typeof EXAMPLE_IDS)[number];

export const EXAMPLES: Readonly<Record<ExampleId, PoolSetup>> = {
  raidz: {
    rack: [hdd4, hdd4, hdd4, hdd4, hdd4, hdd4, hdd8, hdd8, hdd8, hdd8],
    vdevs: [{ layout: { type: 'raidz', parity: 1 }, disks: [0, 1, 2] }],
    ashift: ASHIFT,
    used: 75,
  },
  mirror: {
    rack: [hdd4, hdd4, hdd4, hdd4, hdd8, hdd8],
    vdevs: [{ layout: { type: 'mirror' }, disks: [0, 1] }],
    ashift: ASHIFT,
    used: 75,
  },
};

/** Returns the reason why free play cannot start from this pool, if there is one. */
export function setupProblem(setup: PoolSetup): SetupProblem | undefined {
  return sizeProblem(setup, MAX_DISKS) ?? (hasDraid(setup) ? 'draid' : undefined);
}

/** Gives a pool without free disks the disks for another vdev like its first, as far as the game has room for them. */
export function withTrialDisks(setup: PoolSetup): PoolSetup {
  const { rack, vdevs } = setup;
  const slots = vdevs.find(isData)?.disks;
  if (!slots || unassignedSlots(setup).length > 0) return setup;
  const room = Math.min(MAX_DISKS - rack.filter(Boolean).length, maxRackSlots - rack.length);
  const sizeBytes = Math.max(...slots.map((slot) => rack[slot] ?? 0));
  return { ...setup, rack: [...rack, ...slots.slice(0, room).map(() => sizeBytes)] };
}

/** Builds the game's initial pool and its amount of data from a setup. */
export function startOf(setup: PoolSetup): { readonly pool: Pool; readonly usedBytes: number } {
  const toDisk = (place: number): PlanDisk => ({ name: diskName(place), sizeBytes: setup.rack[place] ?? 0 });
  const vdevs = setup.vdevs
    .flatMap((vdev) =>
      vdev.layout.type === 'disk' ? vdev.disks.map((disk) => ({ ...vdev, disks: [disk] })) : [vdev],
    )
    .sort(byPurpose)
    .map((vdev, id) => ({ ...vdev, id, ashift: setup.ashift, disks: vdev.disks.map(toDisk) }));
  const usedBytes = Math.round((usableBytes(vdevs.map(emptyVdev)) * setup.used) / 100);
  return { pool: createPool(vdevs, unassignedSlots(setup).map(toDisk), usedBytes), usedBytes };
}

/** Converts the game's current pool to a setup that another pool tool can open. Disks keep their names. */
export function setupOf(pool: Pool, usedBytes: number): PoolSetup {
  const names = Array.from({ length: maxRackSlots }, (_, place) => diskName(place));
  const disks = allDisks(pool);
  const rack = names.map((name) => disks.find((disk) => disk.name === name)?.sizeBytes ?? 0);
  return {
    rack: rack.slice(0, rack.findLastIndex((bytes) => bytes > 0) + 1),
    vdevs: pool.vdevs.toSorted(byPurpose).map((vdev) => ({
      ...purposeProperty(vdev),
      layout: vdev.layout,
      disks: vdev.disks.map(({ name }) => names.indexOf(name)),
    })),
    ashift: pool.vdevs[0]?.ashift ?? ASHIFT,
    used: Math.min(MAX_USED, Math.round((100 * usedBytes) / usableBytes(pool.vdevs))),
  };
}
