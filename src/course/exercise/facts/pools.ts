/** Queries on ZFS pools and datasets, for use in demos and labs. */
import type { ShellWorld } from '#shell/types.ts';
import { arcLimits } from '#simulator/zfs/arc-limits.ts';
import { physicalBirthTxg } from '#simulator/zfs/blocks/types.ts';
import { propertyValue, sizeProperty } from '#simulator/zfs/dataset/effective.ts';
import { isEnabled } from '#simulator/zfs/features.ts';
import { configuredParameters } from '#simulator/zfs/parameters.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import { datasetSpace } from '#simulator/zfs/space/dataset-space.ts';
import { referencedSpace } from '#simulator/zfs/space/tree-space.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { Geometry } from '#simulator/zfs/vdev/layout.ts';
import { pathName } from '#simulator/zfs/vdev/names.ts';
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import { geometryAt, leavesOf, liveTopLevels, poolLeaves } from '#simulator/zfs/vdev/tree.ts';
import { poolStateName } from '#simulator/zfs/views/pool-tree.ts';

type World = Readonly<ShellWorld>;

/**
 * The ARC's maximum size in bytes, now or after the next boot. Infinity if no limit is configured for the next boot.
 */
export function arcLimitBytes(world: World, host: string, when: 'now' | 'next-boot'): number {
  if (when === 'now') return arcLimits(world, host).maxBytes;
  return configuredParameters(world, host).zfs_arc_max || Number.POSITIVE_INFINITY;
}

export function hasPool(world: World, host: string, name: string): boolean {
  return poolByName(world, host, name) !== undefined;
}

/**
 * The geometry of the pool's data vdevs for new writes. A raidz vdev counts an added disk once its expansion has
 * finished.
 */
export function dataVdevs(world: World, host: string, name: string): readonly Geometry[] {
  const pool = poolByName(world, host, name);
  return (pool ? liveTopLevels(pool, 'normal') : []).map((top) => {
    const shape = geometryAt(top, pool?.txg ?? 0);
    return shape.layout.type === 'raidz' ? shape : { ...shape, disks: leavesOf(top.vdev).length };
  });
}

/** Whether the pool has the `raidz_expansion` feature enabled. */
export function canWidenRaidz(world: World, host: string, name: string): boolean {
  const features = poolByName(world, host, name)?.features ?? {};
  return isEnabled(features, 'raidz_expansion');
}

/** Whether the pool would survive the loss of any one of its data disks. */
export function survivesAnyDisk(world: World, host: string, name: string): boolean {
  const vdevs = dataVdevs(world, host, name);
  return vdevs.length > 0 && vdevs.every(({ layout, disks }) => toleratedFailures(layout, disks) > 0);
}

/** The pool that holds this dataset; undefined if the dataset does not exist. */
function poolWith(world: World, host: string, dataset: string): Pool | undefined {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] && pool;
}

/** The dataset's REFER value; 0 if it does not exist. */
export function referencedBytes(world: World, host: string, dataset: string): number {
  const pool = poolWith(world, host, dataset);
  return pool ? datasetSpace(pool, dataset).referenced : 0;
}

/** The dataset's AVAIL value; 0 if it does not exist. */
export function availableBytes(world: World, host: string, dataset: string): number {
  const pool = poolWith(world, host, dataset);
  return pool ? datasetSpace(pool, dataset).available : 0;
}

/** Whether the file exists in this dataset. */
export function hasFile(world: World, host: string, dataset: string, path: string): boolean {
  const head = poolWith(world, host, dataset)?.content.datasets[dataset]?.head;
  return head !== undefined && Object.hasOwn(head.objects, path);
}

/** The referenced bytes of each snapshot of a dataset, oldest first. */
export function snapshotBytes(world: World, host: string, dataset: string): readonly number[] {
  const snapshots = poolWith(world, host, dataset)?.content.datasets[dataset]?.snapshots ?? [];
  return snapshots.map(({ tree }) => referencedSpace(tree).chargedBytes);
}

/** The number of snapshots that two datasets on a host have in common. */
export function commonSnapshots(world: World, host: string, one: string, other: string): number {
  const [a, b] = [one, other].map((dataset) =>
    (poolWith(world, host, dataset)?.content.datasets[dataset]?.snapshots ?? []).map(({ guid }) => guid),
  );
  return (a ?? []).filter((guid) => b?.includes(guid)).length;
}

/** Whether the dataset has `readonly=on`. */
export function isReadOnly(world: World, host: string, dataset: string): boolean {
  const pool = poolWith(world, host, dataset);
  return pool !== undefined && propertyValue(pool, dataset, 'readonly') === 'on';
}

/** Whether all data in this file system was written since the pool reached its current raidz width. */
export function isInPresentWidth(world: World, host: string, dataset: string): boolean {
  const pool = poolWith(world, host, dataset);
  const since = Math.max(
    ...(pool ? liveTopLevels(pool) : []).map(({ widths }) => widths.at(-1)?.fromTxg ?? 0),
  );
  const files = Object.values(pool?.content.datasets[dataset]?.head.objects ?? {});
  return files.length > 0 && files.every(({ runs }) => runs.every((run) => physicalBirthTxg(run) >= since));
}

/** The pool's state as in `zpool status` (`ONLINE`, `DEGRADED`); undefined if it does not exist. */
export function poolStateOf(world: World, host: string, name: string): string | undefined {
  const pool = poolByName(world, host, name);
  return pool && poolStateName(pool);
}

/** Whether this disk or file is a member of the pool. */
export function hasMember(world: World, host: string, name: string, path: string): boolean {
  const pool = poolByName(world, host, name);
  return pool !== undefined && poolLeaves(pool).some((leaf) => pathName(leaf) === path);
}

/** The names of the pool's devices that are not online. */
export function missingMembers(world: World, host: string, name: string): readonly string[] {
  const pool = poolByName(world, host, name);
  const missing = (pool ? poolLeaves(pool) : []).filter(({ state }) => state !== 'online');
  return missing.map((leaf) => pathName(leaf));
}

/** The READ, WRITE and CKSUM columns of `zpool status`, summed over the pool's disks. */
export function errorCounts(world: World, host: string, name: string) {
  const pool = poolByName(world, host, name);
  const leaves = pool ? poolLeaves(pool) : [];
  const total = (column: 'read' | 'write' | 'checksum') =>
    leaves.reduce((sum, { errors }) => sum + errors[column], 0);
  return { read: total('read'), write: total('write'), checksum: total('checksum') };
}

/** The `refreservation` of a volume; 0 when it does not exist. */
export function reservedBytes(world: World, host: string, volume: string): number {
  const pool = poolWith(world, host, volume);
  return pool ? sizeProperty(pool, volume, 'refreservation') : 0;
}
