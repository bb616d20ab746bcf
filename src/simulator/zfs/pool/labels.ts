/** Writes the labels of a pool's devices, and uses labels to determine whether a device is in use. */

import { findDisk } from '../../hardware/disks.ts';
import { type BlockDevice, blockDevice, isSameDevice } from '../../os/disks/block-devices.ts';
import { mountsOfDevice } from '../../os/disks/disk-file-systems.ts';
import { isHeldByVolumes } from '../../os/disks/logical-volumes.ts';
import { discardFileSystemsIn } from '../../os/disks/partition-tables.ts';
import { isHeldBySystem } from '../../os/disks/system-disk.ts';
import { importedPools, type ZfsContext } from '../pool-state.ts';
import type { Label, Pool, ZfsHost, ZfsWorld } from '../types.ts';
import { poolLeaves } from '../vdev/tree.ts';
import type { LeafVdev } from '../vdev/types.ts';
import { deviceOf, labelAt } from './device-access.ts';
import { eraseLabelOn, labelOn, labelRanges, putLabel } from './label-copies.ts';
import { isSpareInUse } from './spares.ts';

/** A device's role according to its label (`zpool_in_use()`). */
export interface DeviceUse {
  readonly pool: string;
  /**
   * How the pool uses the device. `potentially-active` means that the pool was not exported, but is not imported on
   * this host.
   */
  readonly state: 'active' | 'exported' | 'potentially-active' | 'spare' | 'cache';
}

function hasMember(pool: Pool, guid: string): boolean {
  return [...poolLeaves(pool), ...auxiliaryLeaves(pool)].some((leaf) => leaf.guid === guid);
}

function auxiliaryLeaves({ spares, caches }: Pick<Pool, 'spares' | 'caches'>): readonly LeafVdev[] {
  return [...spares, ...caches].map(({ leaf }) => leaf);
}

function auxiliaryUse(
  world: ZfsWorld,
  host: string,
  label: Label,
  state: 'spare' | 'cache',
): DeviceUse | undefined {
  const user = importedPools(world, host).find((pool) =>
    (state === 'spare' ? pool.spares : pool.caches).some(({ leaf }) => leaf.guid === label.vdevGuid),
  );
  return user && { pool: user.name, state };
}

function activeUse(world: ZfsWorld, host: string, label: Label): DeviceUse | undefined {
  const pool = importedPools(world, host).find(({ guid }) => guid === label.poolGuid);
  if (!pool) return { pool: label.poolName, state: 'potentially-active' };
  if (!hasMember(pool, label.vdevGuid)) return undefined;
  const isSpare = isSpareInUse(pool, label.vdevGuid);
  return { pool: label.poolName, state: isSpare ? 'spare' : 'active' };
}

/** Returns the device's role; undefined if it has no label or only a stale one. */
export function deviceUse(world: ZfsWorld, host: string, path: string): DeviceUse | undefined {
  const device = blockDevice(world, host, path);
  const label = device && labelOn(world.zfs[host], device);
  switch (label?.state) {
    case 'active':
      return activeUse(world, host, label);
    case 'exported':
      return { pool: label.poolName, state: 'exported' };
    case 'spare':
    case 'cache':
      return auxiliaryUse(world, host, label, label.state);
    default:
      return undefined;
  }
}

function overlap(one: BlockDevice, other: BlockDevice): boolean {
  if (isSameDevice(one, other)) return true;
  const isPart = one.kind === 'disk' || other.kind === 'disk';
  return isPart && one.disk !== undefined && one.disk === other.disk;
}

/** Whether an imported pool has the device, or one of its partitions, open exclusively. */
export function isOpenedByPool(world: ZfsWorld, host: string, path: string): boolean {
  const device = blockDevice(world, host, path);
  if (!device || device.kind === 'file') return false;
  return importedPools(world, host).some((pool) =>
    [...poolLeaves(pool), ...auxiliaryLeaves(pool)].some((leaf) => {
      const own =
        leaf.state === 'online' || leaf.state === 'degraded' ? deviceOf(world, host, leaf) : undefined;
      return own !== undefined && overlap(own, device);
    }),
  );
}

type AuxiliaryReason = 'spare' | 'cache';

/**
 * Whether the kernel rejects the device because the system, an OSD or an imported pool uses it (`vdev_inuse()`). `as`
 * is its intended role: another pool's spare can be shared as a spare, and this pool's spare can replace a member.
 */
export function isInUse(
  world: ZfsWorld,
  host: string,
  pool: Pool | undefined,
  path: string,
  as: 'new' | 'successor' | AuxiliaryReason,
): boolean {
  const device = blockDevice(world, host, path);
  const disk = findDisk(world, host, device?.disk ?? '');
  if (device && isHeldByVolumes(disk, device)) return true;
  if (isHeldBySystem(world.hardware.hosts[host], device)) return true;
  if (device && mountsOfDevice(world, host, device).length > 0) return true;
  const label = labelAt(world, host, path);
  if (!label) return false;
  const pools = importedPools(world, host);
  const isIn = (list: 'spares' | 'caches', among: readonly Pool[]) =>
    among.some((each) => each[list].some(({ leaf }) => leaf.guid === label.vdevGuid));
  const own = pool ? [pool] : [];
  if (isIn('spares', pools)) {
    if (as === 'new') return true;
    if (as === 'successor')
      return !isIn('spares', own) || pools.some((each) => isSpareInUse(each, label.vdevGuid));
    if (as === 'spare') return isIn('spares', own);
  }
  // Only zpool's own check, which -f skips, keeps a pool's cache device from also becoming its spare.
  if (as === 'spare' && isIn('caches', own)) return false;
  if (isIn('caches', pools)) return as !== 'cache' || isIn('caches', own);
  const user = pools.find(({ guid }) => guid === label.poolGuid);
  return user !== undefined && hasMember(user, label.vdevGuid) && label.state === 'active';
}

type NewLabel = Parameters<typeof putLabel>[2];

function write(world: ZfsWorld, host: string, zfs: ZfsHost, leaf: LeafVdev, label: NewLabel): void {
  const device = deviceOf(world, host, leaf);
  if (!device) return;
  putLabel(zfs, device, label);
  const disk = device.disk === undefined ? undefined : findDisk(world, host, device.disk);
  if (disk?.fileSystems ?? disk?.installed)
    for (const { from, to } of labelRanges(device)) discardFileSystemsIn(disk, from, to);
}

/** Writes the pool's current state to the labels of all its reachable devices. */
export function writeLabels(ctx: ZfsContext, host: string, pool: Pool): void {
  const zfs = ctx.world.zfs[host];
  if (!zfs) return;
  const common = {
    poolGuid: pool.guid,
    poolName: pool.name,
    hostId: zfs.hostId,
    hostname: ctx.world.os[host]?.hostname ?? host,
    writtenAtMs: ctx.nowMs,
  };
  for (const leaf of poolLeaves(pool)) {
    if (leaf.state !== 'online' && leaf.state !== 'degraded') continue;
    write(ctx.world, host, zfs, leaf, { ...common, vdevGuid: leaf.guid, state: pool.state });
  }
  for (const { leaf } of pool.spares) {
    if (isSpareInUse(pool, leaf.guid)) continue;
    write(ctx.world, host, zfs, leaf, { ...common, vdevGuid: leaf.guid, state: 'spare' });
  }
  for (const { leaf, isLabelLost } of pool.caches) {
    if (isLabelLost) continue;
    write(ctx.world, host, zfs, leaf, { ...common, vdevGuid: leaf.guid, state: 'cache' });
  }
  pruneUnlabelledPools(zfs);
}

/** Erases a leaf's label if its device is present. */
export function eraseLabel(ctx: ZfsContext, host: string, leaf: LeafVdev): void {
  const device = deviceOf(ctx.world, host, leaf);
  const zfs = ctx.world.zfs[host];
  if (device && zfs) eraseLabelOn(zfs, device);
}

/** Deletes pools that are not imported and have no label left, because they can never be imported again. */
export function pruneUnlabelledPools(zfs: ZfsHost): void {
  const labelled = new Set(
    Object.values(zfs.labels).flatMap((labels) => labels.map(({ poolGuid }) => poolGuid)),
  );
  for (const pool of Object.values(zfs.pools)) {
    if (!pool.isLoaded && !labelled.has(pool.guid)) delete zfs.pools[pool.guid];
  }
}
