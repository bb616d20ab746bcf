/** Facts of pools and data sets that screenplays and labs ask for. */
import type { ShellWorld } from '../../../shell/types.ts';
import { arcLimits } from '../../../simulator/zfs/arc-limits.ts';
import { writtenTxg } from '../../../simulator/zfs/blocks/types.ts';
import { propertyValue, sizeProperty } from '../../../simulator/zfs/dataset/effective.ts';
import { namesOfErrors } from '../../../simulator/zfs/error-log.ts';
import { isEnabled } from '../../../simulator/zfs/features.ts';
import { configuredParameters } from '../../../simulator/zfs/parameters.ts';
import { poolByName, poolNameOf } from '../../../simulator/zfs/pool-state.ts';
import { datasetSpace } from '../../../simulator/zfs/space/dataset-space.ts';
import { referencedSpace } from '../../../simulator/zfs/space/tree-space.ts';
import type { Pool } from '../../../simulator/zfs/types.ts';
import type { Geometry } from '../../../simulator/zfs/vdev/layout.ts';
import { pathName } from '../../../simulator/zfs/vdev/names.ts';
import { toleratedFailures } from '../../../simulator/zfs/vdev/survival.ts';
import { geometryAt, leavesOf, liveTopLevels, poolLeaves } from '../../../simulator/zfs/vdev/tree.ts';
import { poolStateName } from '../../../simulator/zfs/views/pool-tree.ts';

type World = Readonly<ShellWorld>;

/** Largest size of the read cache in bytes, now or from the next boot on; endless where nothing is configured for that. */
export function arcLimitBytes(world: World, host: string, when: 'now' | 'next-boot'): number {
  if (when === 'now') return arcLimits(world, host).maxBytes;
  return configuredParameters(world, host).zfs_arc_max || Number.POSITIVE_INFINITY;
}

export function hasPool(world: World, host: string, name: string): boolean {
  return poolByName(world, host, name) !== undefined;
}

/** Shapes of the vdevs that hold the pool's data, as it writes new blocks: a raidz vdev counts a new disk once it is spread over it. */
export function dataVdevs(world: World, host: string, name: string): readonly Geometry[] {
  const pool = poolByName(world, host, name);
  return (pool ? liveTopLevels(pool, 'normal') : []).map((top) => {
    const shape = geometryAt(top, pool?.txg ?? 0);
    return shape.layout.type === 'raidz' ? shape : { ...shape, disks: leavesOf(top.vdev).length };
  });
}

/** Could a raidz group of this pool get one disk wider? */
export function canWidenRaidz(world: World, host: string, name: string): boolean {
  const features = poolByName(world, host, name)?.features ?? {};
  return isEnabled(features, 'raidz_expansion');
}

/** Would the pool survive the loss of any one of its disks? */
export function survivesAnyDisk(world: World, host: string, name: string): boolean {
  const vdevs = dataVdevs(world, host, name);
  return vdevs.length > 0 && vdevs.every(({ layout, disks }) => toleratedFailures(layout, disks) > 0);
}

/** The pool that holds this data set; undefined when there is no such data set. */
function poolWith(world: World, host: string, dataset: string): Pool | undefined {
  const pool = poolByName(world, host, poolNameOf(dataset));
  return pool?.content.datasets[dataset] && pool;
}

/** What a data set refers to, as REFER shows it; 0 when there is none. */
export function referencedBytes(world: World, host: string, dataset: string): number {
  const pool = poolWith(world, host, dataset);
  return pool ? datasetSpace(pool, dataset).referenced : 0;
}

/** What there is room for in a data set, as AVAIL shows it; 0 when there is none. */
export function availableBytes(world: World, host: string, dataset: string): number {
  const pool = poolWith(world, host, dataset);
  return pool ? datasetSpace(pool, dataset).available : 0;
}

/** On how many members of the pool does something else lie than what was written? */
export function damagedMembers(world: World, host: string, name: string): number {
  const pool = poolByName(world, host, name);
  return pool ? poolLeaves(pool).filter(({ damaged }) => damaged.length > 0).length : 0;
}

/** How many members of the pool `zpool status` shows errors of. */
export function membersWithErrors(world: World, host: string, name: string): number {
  const pool = poolByName(world, host, name);
  const leaves = pool ? poolLeaves(pool) : [];
  return leaves.filter(({ errors }) => errors.read + errors.write + errors.checksum > 0).length;
}

/** What the last scrub repaired, in bytes; 0 when it runs, or left something that it could not repair. */
export function repairedBytes(world: World, host: string, name: string): number {
  const scan = poolByName(world, host, name)?.scan;
  return scan?.function === 'scrub' && scan.state === 'finished' && scan.errors === 0
    ? scan.repairedBytes
    : 0;
}

/** How many files of the pool are lost in part, as `zpool status -v` names them. */
export function lostFiles(world: World, host: string, name: string): number {
  const pool = poolByName(world, host, name);
  return pool ? namesOfErrors(pool).length : 0;
}

/** Does a file lie in this data set? */
export function hasFile(world: World, host: string, dataset: string, path: string): boolean {
  const head = poolWith(world, host, dataset)?.content.datasets[dataset]?.head;
  return head !== undefined && Object.hasOwn(head.objects, path);
}

/** What each snapshot of a data set refers to, in bytes, the oldest first. */
export function snapshotBytes(world: World, host: string, dataset: string): readonly number[] {
  const snapshots = poolWith(world, host, dataset)?.content.datasets[dataset]?.snapshots ?? [];
  return snapshots.map(({ tree }) => referencedSpace(tree).chargedBytes);
}

/** How many snapshots two data sets of a host have in common. */
export function commonSnapshots(world: World, host: string, one: string, other: string): number {
  const [a, b] = [one, other].map((dataset) =>
    (poolWith(world, host, dataset)?.content.datasets[dataset]?.snapshots ?? []).map(({ guid }) => guid),
  );
  return (a ?? []).filter((guid) => b?.includes(guid)).length;
}

/** Is nobody allowed to write to this data set? */
export function isReadOnly(world: World, host: string, dataset: string): boolean {
  const pool = poolWith(world, host, dataset);
  return pool !== undefined && propertyValue(pool, dataset, 'readonly') === 'on';
}

/** What a volume reserves, as a multiple of its size; 0 when it is thin, or not there. */
export function reservedShare(world: World, host: string, volume: string): number {
  const pool = poolWith(world, host, volume);
  if (pool?.content.datasets[volume]?.type !== 'volume') return 0;
  return sizeProperty(pool, volume, 'refreservation') / sizeProperty(pool, volume, 'volsize');
}

/** Size of a volume's blocks in bytes; 0 when it is not there. */
export function volumeBlockBytes(world: World, host: string, volume: string): number {
  const pool = poolWith(world, host, volume);
  return pool?.content.datasets[volume]?.type === 'volume' ? sizeProperty(pool, volume, 'volblocksize') : 0;
}

/** Was everything in this file system written since its pool got its present width? */
export function isInPresentWidth(world: World, host: string, dataset: string): boolean {
  const pool = poolWith(world, host, dataset);
  const since = Math.max(
    ...(pool ? liveTopLevels(pool) : []).map(({ widths }) => widths.at(-1)?.fromTxg ?? 0),
  );
  const files = Object.values(pool?.content.datasets[dataset]?.head.objects ?? {});
  return files.length > 0 && files.every(({ runs }) => runs.every((run) => writtenTxg(run) >= since));
}

/** The state of a pool as `zpool status` has it: `ONLINE`, `DEGRADED`; undefined when there is none. */
export function poolStateOf(world: World, host: string, name: string): string | undefined {
  const pool = poolByName(world, host, name);
  return pool && poolStateName(pool);
}

/** Is this disk or file a member of the pool? */
export function hasMember(world: World, host: string, name: string, path: string): boolean {
  const pool = poolByName(world, host, name);
  return pool !== undefined && poolLeaves(pool).some((leaf) => pathName(leaf) === path);
}

/** Names of the pool's members that are not there. */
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
