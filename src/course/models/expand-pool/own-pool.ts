/**
 * Converts between the pool that the reader has entered or pasted in "Expand a ZFS pool" (`OwnPool`) and the simulated
 * `Pool`. A setup's `rack` lists the disk sizes, and its vdevs refer to disks by their index (slot) in that list.
 */
import { diskName } from '#simulator/hardware/disk-name.ts';
import { geometryOf, listedBytes, vdevBytes } from '#simulator/zfs/planner/space.ts';
import { poolKey, vdevKey } from '#simulator/zfs/planner/state.ts';
import type { PlanVdev, SizedVdev } from '#simulator/zfs/planner/task.ts';
import { diskCatalogue, maxRackSlots, unassignedSlots } from '../pool-setup/design.ts';
import { type PoolFacts, sharesDiskSize, type VdevHistory } from '../pool-setup/pool-facts.ts';
import { byPurpose, isData, purposeProperty } from '../pool-setup/purpose.ts';
import { disksAt, MAX_USED } from '../pool-setup/rows.ts';
import type { PoolSetup } from '../pool-setup/setup.ts';
import { reportedBytes, usableBytes } from './capacity.ts';
import { createPool } from './contents.ts';
import { ASHIFT } from './levels.ts';
import { allDisks, emptyVdev, type Pool, type PoolVdev } from './pool.ts';

/** The rack has room for twice as many, so that every disk can be replaced. */
export const MAX_DISKS = 48;

export interface OwnPool extends PoolSetup {
  /** The ashift of each of `vdevs`, if they differ. */
  readonly ashifts?: readonly number[] | undefined;
  /** Details from pasted `zpool` output, and which of them are assumed. Undefined for a pool entered in the form. */
  readonly facts?: PoolFacts | undefined;
}

export const EXAMPLE: OwnPool = {
  rack: Array(3).fill(diskCatalogue.hdd4),
  vdevs: [{ layout: { type: 'raidz', parity: 1 }, disks: [0, 1, 2] }],
  ashift: ASHIFT,
  used: 75,
};

export const SLOT_NAMES = Array.from({ length: maxRackSlots }, (_, slot) => diskName(slot));

/** Restores a pasted vdev's past: disk space that it has not claimed yet, and its width before a RAIDZ expansion. */
function withHistory(vdev: PlanVdev, history: VdevHistory | undefined): PlanVdev & Partial<SizedVdev> {
  if (!history) return vdev;
  const claimed = { ...vdev, claimedBytes: history.claimedBytes || undefined };
  return { ...claimed, created: { ...geometryOf(claimed), disks: history.firstWidth } };
}

/** Builds the empty vdevs of a setup. Each non-redundant disk becomes a vdev of its own. */
export function vdevsOf(setup: OwnPool): PoolVdev[] {
  return setup.vdevs
    .map((vdev, at) => ({ ...vdev, ashift: setup.ashifts?.[at] ?? setup.ashift }))
    .flatMap((vdev) =>
      vdev.layout.type === 'disk' ? vdev.disks.map((disk) => ({ ...vdev, disks: [disk] })) : [vdev],
    )
    .sort(byPurpose)
    .map((vdev, id) => {
      const history = setup.facts?.histories.find(({ slot }) => slot === vdev.disks[0]);
      return emptyVdev(withHistory({ ...vdev, id, disks: disksAt(setup, vdev.disks) }, history));
    });
}

/** Spreads a correction over the data vdevs, so that the pool has exactly this size in `zfs list`. */
function withSize(vdevs: readonly PoolVdev[], bytes: number): PoolVdev[] {
  const dataBytes = vdevs.filter(isData).reduce((sum, vdev) => sum + vdevBytes(vdev), 0);
  const share = (bytes - listedBytes(vdevs)) / dataBytes;
  return vdevs.map((vdev) => (isData(vdev) ? { ...vdev, offsetBytes: share * vdevBytes(vdev) } : vdev));
}

/** Builds the initial pool and its amount of data from a setup. */
export function startOf(setup: OwnPool): { readonly pool: Pool; readonly usedBytes: number } {
  const { facts } = setup;
  const vdevs = facts?.listedBytes ? withSize(vdevsOf(setup), facts.listedBytes) : vdevsOf(setup);
  const usedBytes = facts?.usedBytes ?? Math.round((reportedBytes(vdevs) * setup.used) / 100);
  const pool = createPool(vdevs, disksAt(setup, unassignedSlots(setup)), usedBytes);
  return { pool: facts?.hasRemoved ? { ...pool, hasRemoved: true } : pool, usedBytes };
}

/** The facts of a pasted pool that still hold after the reader has edited it. An edited value counts as given. */
export function editedFacts(before: OwnPool, after: OwnPool): PoolFacts | undefined {
  const { facts } = before;
  if (!facts) return undefined;
  const [old, now] = [vdevsOf(before), vdevsOf(after)];
  const keyAt = (vdevs: readonly PoolVdev[], slot: number): string | undefined =>
    vdevs.filter(({ disks }) => disks[0]?.name === diskName(slot)).map(vdevKey)[0];
  const isResized = poolKey({ vdevs: old.filter(isData) }) !== poolKey({ vdevs: now.filter(isData) });
  return {
    ...facts,
    histories: facts.histories.filter(({ slot }) => keyAt(old, slot) === keyAt(now, slot)),
    ...(!sharesDiskSize(before, after) && { sizes: 'given' }),
    ...(isResized && { listedBytes: undefined, usedBytes: undefined, usage: 'assumed' }),
    ...(after.used !== before.used && { usage: 'given', usedBytes: undefined }),
  };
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
