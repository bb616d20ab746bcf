/** `zpool clear` and `zpool reopen`. */

import { leafStates, postEvent, postStateChanges } from '../kernel-events.ts';
import type { ZfsContext } from '../pool-state.ts';
import { requestResilver } from '../txg.ts';
import type { Pool } from '../types.ts';
import { findVdev } from '../vdev/find.ts';
import { isUsable } from '../vdev/state.ts';
import { changeLeaves, leavesOf, liveTopLevels, poolLeaves } from '../vdev/tree.ts';
import type { LeafVdev } from '../vdev/types.ts';
import { commitDeviceChange } from './device-states.ts';
import { finishReplacements } from './finish-replacements.ts';
import { NO_ERROR_COUNTS } from './new-vdev.ts';
import { openPool, withLeafState } from './open-leaves.ts';
import { DONE, type PoolResult, refuse } from './refusal.ts';

function cleared(leaf: LeafVdev): LeafVdev {
  const clean = { ...leaf, errors: NO_ERROR_COUNTS };
  return leaf.state === 'faulted' || leaf.state === 'degraded'
    ? { ...withLeafState(clean, 'online'), isRelieving: true }
    : clean;
}

function hasStateChanged(pool: Pool, before: ReturnType<typeof leafStates>): boolean {
  return poolLeaves(pool).some(({ guid, state }) => before.get(guid) !== state);
}

/** Posts the state changes, and `vdev_clear` for each device that was faulted or degraded. */
function postCleared(ctx: ZfsContext, host: string, pool: Pool, before: ReturnType<typeof leafStates>): void {
  postStateChanges(ctx, host, pool, before);
  for (const vdev of poolLeaves(pool)) {
    const state = before.get(vdev.guid);
    if (state === 'faulted' || state === 'degraded')
      postEvent(ctx, host, pool, 'sysevent.fs.zfs.vdev_clear', { vdev });
  }
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
}

/** `zpool clear` for one device or all: resets error counters, retries faulted devices and resumes suspended I/O. */
export function clearErrors(ctx: ZfsContext, host: string, pool: Pool, name?: string): PoolResult {
  const found = name === undefined ? undefined : findVdev(pool, name);
  if (name !== undefined && !found) return refuse({ rule: 'vdev.unknown', vdev: name });
  if (name !== undefined && found?.kind === 'spare') return refuse({ rule: 'vdev.is-spare', vdev: name });
  const selected =
    found &&
    new Set(found.vdev.type === 'leaf' ? [found.vdev.guid] : leavesOf(found.vdev).map(({ guid }) => guid));
  const change = (leaf: LeafVdev) => (!selected || selected.has(leaf.guid) ? cleared(leaf) : leaf);
  const before = leafStates(pool);
  changeLeaves(pool, change);
  pool.spares = pool.spares.map(({ leaf }) => ({ leaf: change(leaf) }));
  pool.caches = pool.caches.map(({ leaf }) => ({ leaf: change(leaf) }));
  openPool(ctx.world, host, pool);
  postCleared(ctx, host, pool, before);
  const wasSuspended = pool.isSuspended;
  if (wasSuspended) {
    if (
      !liveTopLevels(pool).every(({ vdev, allocationClass }) => allocationClass === 'log' || isUsable(vdev))
    ) {
      return refuse({ rule: 'pool.io-error' });
    }
    pool.isSuspended = false;
    ctx.emit('zfs.pool-resumed', { pool: pool.name }, host);
  }
  const isChanged = wasSuspended || hasStateChanged(pool, before);
  // Error counters are held in memory, so resetting them alone needs no write.
  if (isChanged || pool.onDisk) commitDeviceChange(ctx, host, pool);
  if (isChanged) requestResilver(ctx, host, pool);
  finishReplacements(ctx, host, pool);
  return DONE;
}

/** `zpool reopen`: reopens every device. */
export function reopenPool(ctx: ZfsContext, host: string, pool: Pool): void {
  const before = leafStates(pool);
  openPool(ctx.world, host, pool);
  commitDeviceChange(ctx, host, pool);
  postStateChanges(ctx, host, pool, before);
  requestResilver(ctx, host, pool);
}
