/** The ZFS event daemon (zed): reacts to removed, returning and grown disks, and activates hot spares. */

import { blockDevice } from '../../os/disks/block-devices.ts';
import { unitState } from '../../os/units.ts';
import { isRequired } from '../dirty-time-log.ts';
import { leafStates, postEvent, postStateChanges } from '../kernel-events.ts';
import { importedPools, poolByGuid, type ZfsContext } from '../pool-state.ts';
import { syncPool } from '../txg.ts';
import type { Pool, ZfsWorld } from '../types.ts';
import { changeTopLevel, editVdev } from '../vdev/edit.ts';
import { diskPath } from '../vdev/names.ts';
import { isUsable } from '../vdev/state.ts';
import { leavesOf, liveTopLevels } from '../vdev/tree.ts';
import type { LeafVdev, TopLevel } from '../vdev/types.ts';
import { attachDevice } from './attach.ts';
import { checkAttach } from './attach-check.ts';
import { deviceOf, labelAt } from './device-access.ts';
import { bringOnline } from './device-states.ts';
import { NO_ERROR_COUNTS } from './new-vdev.ts';
import { withLeafState } from './open-leaves.ts';
import { freeSpares } from './spares.ts';
import { suspend } from './suspension.ts';
import { adjustTasks } from './tasks.ts';

/** Reaction times of udev and zed to a removed disk, to an added disk, and before activating a spare. */
const DELAY = { removedMs: 600, addedMs: 900, spareMs: 800 } as const;

/** Whether zed is running. It always is on hosts simulated without a service manager. */
export function isZedRunning(world: ZfsWorld, host: string): boolean {
  const unit = unitState(world, host, 'zfs-zed');
  return unit === undefined || unit.active === 'active';
}

interface Member {
  readonly pool: Pool;
  readonly top: TopLevel;
  readonly leaf: LeafVdev;
}

function membersOf(pool: Pool): readonly Member[] {
  return liveTopLevels(pool).flatMap((top) => leavesOf(top.vdev).map((leaf) => ({ pool, top, leaf })));
}

/** Schedules the detection of a pulled disk. Requests to it fail immediately. */
export function onDiskPulled(ctx: ZfsContext, host: string, disk: string): void {
  if (importedPools(ctx.world, host).length === 0) return;
  ctx.schedule(DELAY.removedMs, 'zfs.disk-gone', { host, disk });
}

export function onDiskPlugged(ctx: ZfsContext, host: string, disk: string): void {
  if (importedPools(ctx.world, host).length === 0) return;
  ctx.schedule(DELAY.addedMs, 'zfs.disk-there', { host, disk });
}

/** The members on this disk whose partition has grown, in pools with `autoexpand=on`. */
function grownMembers(world: ZfsWorld, host: string, disk: string): readonly Member[] {
  const pools = importedPools(world, host).filter(({ properties }) => properties.autoexpand === 'on');
  return pools.flatMap(membersOf).filter(({ leaf }) => {
    const device = leaf.state === 'online' ? deviceOf(world, host, leaf) : undefined;
    return device?.disk === disk && device.sizeBytes > leaf.deviceBytes;
  });
}

/** Schedules an expansion if repartitioning has enlarged a pool member. */
export function onDiskPartitioned(ctx: ZfsContext, host: string, disk: string): void {
  if (grownMembers(ctx.world, host, disk).length === 0) return;
  ctx.schedule(DELAY.addedMs, 'zfs.disk-grown', { host, disk });
}

/** Expands the members that have grown (`zfsdle_vdev_online()`). */
export function handleDiskGrown(ctx: ZfsContext, host: string, disk: string): void {
  if (!isZedRunning(ctx.world, host)) return;
  for (const { pool, leaf } of grownMembers(ctx.world, host, disk)) {
    if (!pool.isSuspended) bringOnline(ctx, host, pool, leaf.guid, true);
  }
}

/** Does the leaf's path lead to this disk or a partition of it? The disk need not be there. */
export function isLeafOnDisk(world: ZfsWorld, host: string, leaf: LeafVdev, disk: string): boolean {
  const byId = world.hardware.hosts[host]?.disks.find(({ device }) => device === disk)?.byId;
  const names = [`/dev/${disk}`, ...(byId === undefined ? [] : [`/dev/disk/by-id/${byId}`])];
  return names.some((name) => {
    const rest = leaf.path.startsWith(name) ? leaf.path.slice(name.length) : undefined;
    return rest === '' || (rest !== undefined && /^(-part|p)?\d+$/.test(rest));
  });
}

function setLeaf(pool: Pool, top: TopLevel, guid: string, change: (leaf: LeafVdev) => LeafVdev): void {
  changeTopLevel(pool, top.id, (found) => ({
    ...found,
    vdev: editVdev(found.vdev, guid, (own) => (own.type === 'leaf' ? change(own) : own)),
  }));
}

/** Marks a missing device as removed, or suspends the pool if it depends on that device. */
function loseMember(ctx: ZfsContext, host: string, { pool, top, leaf }: Member): void {
  if (top.allocationClass !== 'log' && isRequired(top, leaf.guid)) {
    suspend(ctx, host, pool, leaf);
    return;
  }
  const before = leafStates(pool);
  postEvent(ctx, host, pool, 'resource.fs.zfs.removed', { vdev: leaf });
  setLeaf(pool, top, leaf.guid, (own) => ({ ...withLeafState(own, 'removed'), errors: NO_ERROR_COUNTS }));
  postStateChanges(ctx, host, pool, before);
  adjustTasks(ctx, host, pool);
  ctx.emit('zfs.device-state', { pool: pool.name, device: leaf.path, state: 'removed' }, host);
}

function loseAuxiliary(world: ZfsWorld, host: string, pool: Pool, disk: string): void {
  const without = ({ leaf }: { readonly leaf: LeafVdev }) =>
    isLeafOnDisk(world, host, leaf, disk) && !leaf.isDistributed
      ? { leaf: withLeafState(leaf, 'removed') }
      : { leaf };
  pool.spares = pool.spares.map(without);
  pool.caches = pool.caches.map(without);
}

/** Handles a pulled disk after the detection delay. */
export function handleDiskRemoved(ctx: ZfsContext, host: string, disk: string): void {
  for (const pool of importedPools(ctx.world, host)) {
    if (pool.isSuspended) continue;
    for (const member of membersOf(pool)) {
      const isHit =
        isLeafOnDisk(ctx.world, host, member.leaf, disk) &&
        isUsable(member.leaf) &&
        !member.leaf.isDistributed;
      if (isHit && !deviceOf(ctx.world, host, member.leaf) && !pool.isSuspended)
        loseMember(ctx, host, member);
    }
    loseAuxiliary(ctx.world, host, pool, disk);
  }
}

/** Schedules a hot spare for a device that failed rather than being taken offline. */
export function onDeviceFailed(ctx: ZfsContext, host: string, poolName: string, path: string): void {
  if (!isZedRunning(ctx.world, host)) return;
  const pool = importedPools(ctx.world, host).find(({ name }) => name === poolName);
  const member = pool && membersOf(pool).find(({ leaf }) => leaf.path === path);
  if (!pool || !member || pool.spares.length === 0) return;
  ctx.schedule(DELAY.spareMs, 'zfs.spare-in', { host, pool: pool.guid, leaf: member.leaf.guid });
}

const NEEDS_SPARE: readonly LeafVdev['state'][] = ['removed', 'faulted', 'degraded', 'unavail'];

/** Replaces the device with the first suitable spare (`replace_with_spare()`). */
export function activateSpare(ctx: ZfsContext, host: string, guid: string, leafGuid: string): void {
  const pool = poolByGuid(ctx.world, host, guid);
  const leaf = pool && membersOf(pool).find((member) => member.leaf.guid === leafGuid)?.leaf;
  if (!pool || !leaf || pool.isSuspended || !NEEDS_SPARE.includes(leaf.state)) return;
  for (const spare of freeSpares(pool)) {
    const options = { ashift: 0, isReplacing: true, isSequential: spare.isDistributed === true };
    if (!spare.isDistributed && !deviceOf(ctx.world, host, spare)) continue;
    const spec = { path: spare.path, isWholeDisk: false };
    const device = {
      ...spec,
      sizeBytes: spare.deviceBytes,
      logicalSectorBytes: 512,
      physicalSectorBytes: 512,
    };
    if (!checkAttach(pool, leafGuid, device, options).ok) continue;
    attachDevice(ctx, host, pool, leafGuid, spec, options);
    return;
  }
}

/** Handles a plugged-in disk after the detection delay: brings its members online, or applies `autoreplace`. */
export function handleDiskAdded(ctx: ZfsContext, host: string, disk: string): void {
  if (!isZedRunning(ctx.world, host)) return;
  for (const pool of importedPools(ctx.world, host)) {
    if (pool.isSuspended) continue;
    for (const { leaf } of membersOf(pool)) {
      if (leaf.state !== 'removed' && leaf.state !== 'unavail') continue;
      if (blockDevice(ctx.world, host, leaf.path)?.disk !== disk) continue;
      if (labelAt(ctx.world, host, leaf.path)?.vdevGuid === leaf.guid) {
        bringOnline(ctx, host, pool, leaf.guid, false);
        // zed gets an event for the disk and for each partition. The resilver starts with the second one.
        syncPool(ctx, pool);
      } else if (pool.properties.autoreplace === 'on') replaceInPlace(ctx, host, pool, leaf);
    }
  }
}

/** `autoreplace=on`: replaces a lost device with the disk now at its path. */
function replaceInPlace(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  { guid, path, isWholeDisk }: LeafVdev,
): void {
  const spec = { path: isWholeDisk ? diskPath(path) : path, isWholeDisk };
  attachDevice(ctx, host, pool, guid, spec, { ashift: 0, isReplacing: true, isSequential: false });
}
