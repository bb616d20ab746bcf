/** Device state changes by `zpool offline`, `zpool online` and the event daemon. */

import { isRequired } from '../dirty-time-log.ts';
import { leafStates, postEvent, postStateChanges } from '../kernel-events.ts';
import type { ZfsContext } from '../pool-state.ts';
import { requestResilver, syncPool } from '../txg.ts';
import type { Pool } from '../types.ts';
import { changeTopLevel, editVdev } from '../vdev/edit.ts';
import { type FoundVdev, findVdev } from '../vdev/find.ts';
import { expandVdev } from '../vdev/size.ts';
import { isUsable } from '../vdev/state.ts';
import { changeLeaves, leavesOf, liveTopLevels } from '../vdev/tree.ts';
import type { LeafVdev, TopLevel, VdevCause } from '../vdev/types.ts';
import { deferResilver } from './deferred.ts';
import { finishReplacements } from './finish-replacements.ts';
import { writeLabels } from './labels.ts';
import { openPool, openTopLevel, withLeafState } from './open-leaves.ts';
import { DONE, type PoolResult, refuse } from './refusal.ts';
import { adjustTasks } from './tasks.ts';

/** A leaf of the tree, and the top-level vdev it belongs to. */
interface Target {
  readonly leaf: LeafVdev;
  readonly top: TopLevel;
}

/** Updates one leaf and reopens its top-level vdev. */
function changeLeaf(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  { leaf, top }: Target,
  change: (leaf: LeafVdev) => LeafVdev,
): void {
  changeTopLevel(pool, top.id, (found) => {
    const vdev = editVdev(found.vdev, leaf.guid, (own) => (own.type === 'leaf' ? change(own) : own));
    return openTopLevel(ctx.world, host, pool, { ...found, vdev });
  });
}

/** Syncs the pool, rewrites its labels and adjusts its background tasks after a device has changed. */
export function commitDeviceChange(ctx: ZfsContext, host: string, pool: Pool): void {
  syncPool(ctx, pool);
  writeLabels(ctx, host, pool);
  adjustTasks(ctx, host, pool);
}

function leafTarget(pool: Pool, name: string): PoolResult<Target> {
  const found = findVdev(pool, name);
  if (!found) return refuse({ rule: 'vdev.unknown', vdev: name });
  if (found.kind === 'spare') return refuse({ rule: 'vdev.is-spare', vdev: name });
  if (found.kind === 'cache' || found.vdev.type !== 'leaf') {
    return refuse({ rule: 'vdev.is-group', vdev: name });
  }
  return { ok: true, leaf: found.vdev, top: found.top };
}

/** Checks that the device can go offline. A log always can, because it holds no permanent data. */
function checkOffline(pool: Pool, name: string): PoolResult<Target> {
  const target = leafTarget(pool, name);
  if (!target.ok) return target;
  const { leaf, top } = target;
  if (leaf.isDistributed) return refuse({ rule: 'vdev.is-group', vdev: name });
  const isNeeded = leaf.state !== 'offline' && top.allocationClass !== 'log' && isRequired(top, leaf.guid);
  return isNeeded ? refuse({ rule: 'vdev.is-required', vdev: name }) : target;
}

/** `zpool offline`: takes a device offline. With `isTemporary` (`-t`), that lasts only until the next import. */
export function takeOffline(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  isTemporary: boolean,
): PoolResult {
  const target = checkOffline(pool, name);
  if (!target.ok) return target;
  const cause = isTemporary ? 'offline-temporary' : 'offline';
  const before = leafStates(pool);
  changeLeaf(ctx, host, pool, target, (leaf) => withLeafState(leaf, 'offline', cause));
  commitDeviceChange(ctx, host, pool);
  postStateChanges(ctx, host, pool, before);
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
  ctx.emit('zfs.device-state', { pool: pool.name, device: target.leaf.path, state: 'offline' }, host);
  return DONE;
}

/**
 * The state that faulting a device results in. One with the only copy of some data is merely degraded
 * (`vdev_fault()`).
 */
function faultedOrDegraded({ leaf, top }: Target): 'faulted' | 'degraded' {
  return top.allocationClass !== 'log' && isRequired(top, leaf.guid) ? 'degraded' : 'faulted';
}

function setLeafState(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  { leaf, top }: Target,
  state: 'faulted' | 'degraded',
  cause: VdevCause,
): void {
  const before = leafStates(pool);
  changeTopLevel(pool, top.id, (found) => ({
    ...found,
    vdev: editVdev(found.vdev, leaf.guid, (own) =>
      own.type === 'leaf' ? withLeafState(own, state, cause) : own,
    ),
  }));
  commitDeviceChange(ctx, host, pool);
  postStateChanges(ctx, host, pool, before);
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
  ctx.emit('zfs.device-state', { pool: pool.name, device: leaf.path, state }, host);
}

/** `zpool offline -f`: faults a device, or degrades it if the pool depends on it. */
export function forceFault(ctx: ZfsContext, host: string, pool: Pool, name: string): PoolResult {
  const target = leafTarget(pool, name);
  if (!target.ok) return target;
  setLeafState(ctx, host, pool, target, faultedOrDegraded(target), 'forced');
  return DONE;
}

/**
 * Faults or degrades a device on which the event daemon found too many errors (`vdev_fault()`, `vdev_degrade()`).
 * Does nothing if it is already out of use.
 */
export function retireDevice(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  guid: string,
  wanted: 'faulted' | 'degraded',
): void {
  const target = leafTarget(pool, guid);
  if (!target.ok) return;
  const { state: before } = target.leaf;
  const state = wanted === 'faulted' ? faultedOrDegraded(target) : wanted;
  if (before !== 'online' && (before !== 'degraded' || state === 'degraded')) return;
  setLeafState(ctx, host, pool, target, state, 'too-many-errors');
}

/** Expands a top-level vdev if all its members are usable (`spa_vdev_config_update()`). */
function expandTop(pool: Pool, id: number): void {
  changeTopLevel(pool, id, (top) => (leavesOf(top.vdev).every(isUsable) ? expandVdev(top) : top));
}

function onlineAuxiliary(ctx: ZfsContext, host: string, pool: Pool, guid: string): LeafVdev | undefined {
  openPool(ctx.world, host, pool);
  return [...pool.spares, ...pool.caches].find(({ leaf }) => leaf.guid === guid)?.leaf;
}

/** The device's state after `zpool online`, which may still be unusable. */
export type OnlineResult = PoolResult<{ readonly state: LeafVdev['state'] }>;

function bringLeafOnline(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  found: Extract<FoundVdev, { readonly kind: 'vdev' }>,
  mayExpand: boolean,
): LeafVdev['state'] {
  const leaf = found.vdev.type === 'leaf' ? found.vdev : undefined;
  if (!leaf) return 'unavail';
  const before = leafStates(pool);
  changeLeaf(ctx, host, pool, { leaf, top: found.top }, (own) =>
    own.state === 'offline' || own.state === 'removed' ? withLeafState(own, 'online') : own,
  );
  const after = currentLeaf(pool, leaf.guid) ?? leaf;
  if (mayExpand) expandTop(pool, found.top.id);
  postStateChanges(ctx, host, pool, before);
  if (after.state === 'online' && leaf.state !== 'online') {
    markForSpareRelease(pool, leaf.guid);
    if (after.missingTxgs.length > 0) deferResilver(pool, leaf.guid);
    postEvent(ctx, host, pool, 'sysevent.fs.zfs.vdev_online', { vdev: after });
    ctx.emit('zfs.device-state', { pool: pool.name, device: leaf.path, state: 'online' }, host);
  }
  return after.state;
}

function currentLeaf(pool: Pool, guid: string): LeafVdev | undefined {
  return liveTopLevels(pool)
    .flatMap(({ vdev }) => leavesOf(vdev))
    .find((leaf) => leaf.guid === guid);
}

/** Marks a returning device so that its hot spare is released after the resilver. */
function markForSpareRelease(pool: Pool, guid: string): void {
  changeLeaves(pool, (leaf) => (leaf.guid === guid ? { ...leaf, isRelieving: true } : leaf));
}

/** `zpool online`. With `-e` or `autoexpand=on`, the vdev also grows to fill its devices. */
export function bringOnline(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  name: string,
  isExpanding: boolean,
): OnlineResult {
  const found = findVdev(pool, name);
  if (!found) return refuse({ rule: 'vdev.unknown', vdev: name });
  if (found.kind === 'spare') return refuse({ rule: 'vdev.is-spare', vdev: name });
  const mayExpand = isExpanding || pool.properties.autoexpand === 'on';
  if (found.kind === 'cache') {
    if (mayExpand) return refuse({ rule: 'online.cache-does-not-grow', vdev: name });
    return { ok: true, state: onlineAuxiliary(ctx, host, pool, found.vdev.guid)?.state ?? 'unavail' };
  }
  if (found.vdev.type !== 'leaf') return refuse({ rule: 'vdev.is-group', vdev: name });
  const state = bringLeafOnline(ctx, host, pool, found, mayExpand);
  commitDeviceChange(ctx, host, pool);
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
  requestResilver(ctx, host, pool);
  finishReplacements(ctx, host, pool);
  return { ok: true, state };
}
