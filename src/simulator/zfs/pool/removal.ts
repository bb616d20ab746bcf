/** `zpool remove` for a data vdev: evacuates it in the background, then removes it (`vdev_removal.c`). */

import { withActiveFeatures } from '../features.ts';
import type { ZfsContext } from '../pool-state.ts';
import { leftMs, withSpeed } from '../progress.ts';
import { ALIQUOT } from '../space/allocator.ts';
import { lengthOf } from '../space/ranges.ts';
import { usedSpace } from '../space/used-space.ts';
import { syncPool } from '../txg.ts';
import type { Pool, Progress, Removal } from '../types.ts';
import { leafSpeed } from '../vdev/leaf-speed.ts';
import { leavesOf, liveTopLevels } from '../vdev/tree.ts';
import type { FormerTopLevel, TopLevel } from '../vdev/types.ts';
import { eraseLabel, writeLabels } from './labels.ts';
import { DONE, type PoolResult, refuse } from './refusal.ts';
import { Relocation } from './relocation.ts';
import { countCopySegments, MAPPING_ENTRY_BYTES } from './removal-size.ts';
import { mapVdev } from './vdev-mapping.ts';

/** Bytes per second of the pool's slowest device; 0 while `zfs_removal_suspend_progress` is set. */
function speedNow(ctx: ZfsContext, host: string, pool: Pool): number {
  if (ctx.world.zfs[host]?.parameters.zfs_removal_suspend_progress === 1) return 0;
  const leaves = liveTopLevels(pool).flatMap(({ vdev }) => leavesOf(vdev));
  return Math.min(...leaves.map((leaf) => leafSpeed(ctx.world, host, leaf)));
}

function scheduleEnd(ctx: ZfsContext, host: string, pool: Pool, progress: Progress): void {
  ctx.cancel(pool.removalTimer);
  delete pool.removalTimer;
  const ms = leftMs(progress, ctx.nowMs);
  if (ms !== undefined) pool.removalTimer = ctx.schedule(ms, 'zfs.removal-done', { host, pool: pool.guid });
}

/** Directs the next allocation to the vdev after the one being removed (`metaslab_group_passivate`). */
function advanceAllocator(pool: Pool, { id, allocationClass }: TopLevel): void {
  const others = liveTopLevels(pool, allocationClass).filter((top) => top.id !== id);
  const next = others.find((top) => top.id > id) ?? others[0];
  if (next) pool.allocation = { ...pool.allocation, credits: { [next.id]: ALIQUOT } };
}

/** Starts evacuating a vdev that passed `checkRemove`. It receives no new writes. */
export function beginRemoval(ctx: ZfsContext, host: string, pool: Pool, top: TopLevel): void {
  if (pool.onDisk) syncPool(ctx, pool);
  pool.features = withActiveFeatures(pool.features, 'device_removal', 'obsolete_counts');
  pool.evacuating = top.id;
  advanceAllocator(pool, top);
  const used = usedSpace(pool).get(top.id) ?? [];
  const progress = {
    atMs: ctx.nowMs,
    doneBytes: 0,
    totalBytes: lengthOf(used),
    bytesPerSecond: speedNow(ctx, host, pool),
  };
  const mappings = countCopySegments(used);
  pool.removal = { topLevel: top.id, state: 'running', startedAtMs: ctx.nowMs, progress, mappings };
  scheduleEnd(ctx, host, pool, progress);
}

function runningRemoval(pool: Pool): Removal | undefined {
  return pool.removal?.state === 'running' ? pool.removal : undefined;
}

/** Recomputes the speed after an import, or after devices or module parameters have changed. */
export function adjustRemoval(ctx: ZfsContext, host: string, pool: Pool): void {
  const removal = runningRemoval(pool);
  if (!removal) return;
  const progress = withSpeed(removal.progress, ctx.nowMs, speedNow(ctx, host, pool));
  pool.removal = { ...removal, progress };
  scheduleEnd(ctx, host, pool, progress);
}

/** Pauses the removal when the host stops using the pool. */
export function pauseRemoval(ctx: ZfsContext, pool: Pool): void {
  ctx.cancel(pool.removalTimer);
  delete pool.removalTimer;
  const removal = runningRemoval(pool);
  if (removal) pool.removal = { ...removal, progress: withSpeed(removal.progress, ctx.nowMs, 0) };
}

function ended(removal: Removal, nowMs: number, how: Partial<Removal>): Removal {
  return { ...removal, ...how, endedAtMs: nowMs, progress: withSpeed(removal.progress, nowMs, 0) };
}

/** `zpool remove -s`: cancels the running removal. */
export function cancelRemoval(ctx: ZfsContext, host: string, pool: Pool): PoolResult {
  const removal = runningRemoval(pool);
  if (!removal) return refuse({ rule: 'remove.not-running' });
  ctx.cancel(pool.removalTimer);
  delete pool.removalTimer;
  delete pool.evacuating;
  pool.removal = ended(removal, ctx.nowMs, { state: 'canceled' });
  ctx.emit('zfs.removal-canceled', { pool: pool.name, topLevel: removal.topLevel }, host);
  return DONE;
}

function former({ id, allocationClass }: TopLevel, mappings: number): FormerTopLevel {
  return { id, former: 'indirect', mappings, ...(allocationClass === 'normal' ? {} : { allocationClass }) };
}

/**
 * Moves the blocks and returns the number of mapping entries, which is at least the initial count even if data was
 * freed since. Undefined if the blocks do not fit.
 */
function moveBlocks(pool: Pool, top: TopLevel, copied: number): number | undefined {
  const found = mapVdev(pool, top);
  if (!found) return undefined;
  const mappings = Math.max(copied, found.mappings.length);
  pool.content = new Relocation(found.mappings, top.id).content(pool.content);
  pool.allocation = found.position;
  pool.topLevels = pool.topLevels.map((slot) => (slot.id === top.id ? former(top, mappings) : slot));
  return mappings;
}

/** Handles the removal's completion timer. Cancels the removal if the pool has filled up meanwhile. */
export function endRemoval(ctx: ZfsContext, host: string, pool: Pool): void {
  delete pool.removalTimer;
  const removal = runningRemoval(pool);
  const top = liveTopLevels(pool).find(({ id }) => id === removal?.topLevel);
  if (!removal || !top) return;
  syncPool(ctx, pool);
  const mappings = moveBlocks(pool, top, removal.mappings);
  if (mappings === undefined) {
    cancelRemoval(ctx, host, pool);
    return;
  }
  delete pool.evacuating;
  pool.removal = ended(removal, ctx.nowMs, { state: 'finished', mappings });
  syncPool(ctx, pool);
  for (const leaf of leavesOf(top.vdev)) eraseLabel(ctx, host, leaf);
  writeLabels(ctx, host, pool);
  ctx.emit('zfs.removal-finished', { pool: pool.name, topLevel: top.id }, host);
}

/** Bytes of memory that the mappings of all removed vdevs take. */
export function mappingMemory(pool: Pick<Pool, 'topLevels'>): number {
  return (
    pool.topLevels.reduce((sum, slot) => sum + ('mappings' in slot ? slot.mappings : 0), 0) *
    MAPPING_ENTRY_BYTES
  );
}
