/** RAID-Z expansion: reflows all blocks across one additional disk (`vdev_raidz_attach_sync()`). */

import { stripeWidthOf } from '../blocks/readable.ts';
import { withActiveFeatures } from '../features.ts';
import type { ZfsContext, ZfsReadContext } from '../pool-state.ts';
import { doneBytesAt, leftMs, withSpeed } from '../progress.ts';
import { beginScan } from '../scan.ts';
import { lengthOf } from '../space/ranges.ts';
import { usedSpace } from '../space/used-space.ts';
import { syncPool } from '../txg.ts';
import type { Expansion, Pool, Progress } from '../types.ts';
import { changeTopLevel } from '../vdev/edit.ts';
import { leafSpeed } from '../vdev/leaf-speed.ts';
import { expandVdev } from '../vdev/size.ts';
import { isUsable } from '../vdev/state.ts';
import { findTopLevel, leavesOf } from '../vdev/tree.ts';
import type { LeafVdev, TopLevel } from '../vdev/types.ts';
import { appendRaidzMember } from './attach-change.ts';
import type { MemberDevice } from './member-device.ts';

/** Reflow speed in bytes per second, with each byte read and written once; 0 while a member is missing. */
function speedNow(ctx: ZfsContext, host: string, pool: Pool, topLevel: number): number {
  const top = findTopLevel(pool, topLevel);
  if (!top) return 0;
  const leaves = leavesOf(top.vdev);
  if (!leaves.every(isUsable)) return 0;
  const slowest = Math.min(...leaves.map((leaf) => leafSpeed(ctx.world, host, leaf)));
  return Math.max(1, Math.floor((slowest * stripeWidthOf(top.vdev)) / 2));
}

/** Whether the test parameter `raidz_expand_max_reflow_bytes` keeps the reflow from finishing. */
function isHeldBack(ctx: ZfsReadContext, host: string, { totalBytes }: Progress): boolean {
  const most = ctx.world.zfs[host]?.parameters.raidz_expand_max_reflow_bytes ?? 0;
  return most > 0 && totalBytes > most;
}

function scheduleEnd(ctx: ZfsContext, host: string, pool: Pool, progress: Progress): void {
  ctx.cancel(pool.expansionTimer);
  delete pool.expansionTimer;
  const ms = isHeldBack(ctx, host, progress) ? undefined : leftMs(progress, ctx.nowMs);
  if (ms === undefined) return;
  pool.expansionTimer = ctx.schedule(ms, 'zfs.expansion-done', { host, pool: pool.guid });
}

/** Adds the device to the raidz vdev and starts the reflow. Validate the operation with `checkAttach` first. */
export function beginExpansion(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  top: TopLevel,
  device: MemberDevice,
): LeafVdev {
  if (pool.onDisk) syncPool(ctx, pool);
  const added = appendRaidzMember(ctx, pool, top, device);
  pool.features = withActiveFeatures(pool.features, 'raidz_expansion');
  const progress = {
    atMs: ctx.nowMs,
    doneBytes: 0,
    totalBytes: lengthOf(usedSpace(pool).get(top.id) ?? []),
    bytesPerSecond: speedNow(ctx, host, pool, top.id),
  };
  pool.expansion = { topLevel: top.id, state: 'running', startedAtMs: ctx.nowMs, progress };
  scheduleEnd(ctx, host, pool, progress);
  return added;
}

function runningExpansion(pool: Pool): Expansion | undefined {
  return pool.expansion?.state === 'running' ? pool.expansion : undefined;
}

/** Bytes moved so far. A reflow that is held back stops one sector short of its end. */
export function reflowedBytes(ctx: ZfsReadContext, host: string, pool: Pool): number {
  const { expansion } = pool;
  if (!expansion) return 0;
  const done = doneBytesAt(expansion.progress, ctx.nowMs);
  const sector = 2 ** (findTopLevel(pool, expansion.topLevel)?.ashift ?? 0);
  const isHeld = expansion.state === 'running' && isHeldBack(ctx, host, expansion.progress);
  return isHeld ? Math.min(done, expansion.progress.totalBytes - sector) : done;
}

/** Recomputes the reflow's speed after devices or module parameters have changed. */
export function adjustExpansion(ctx: ZfsContext, host: string, pool: Pool): void {
  const expansion = runningExpansion(pool);
  if (!expansion) return;
  const speed = speedNow(ctx, host, pool, expansion.topLevel);
  const progress = withSpeed(expansion.progress, ctx.nowMs, speed);
  pool.expansion = { ...expansion, progress };
  scheduleEnd(ctx, host, pool, progress);
}

/** Pauses the reflow when the host stops using the pool. */
export function pauseExpansion(ctx: ZfsContext, pool: Pool): void {
  ctx.cancel(pool.expansionTimer);
  delete pool.expansionTimer;
  const expansion = runningExpansion(pool);
  if (expansion) pool.expansion = { ...expansion, progress: withSpeed(expansion.progress, ctx.nowMs, 0) };
}

/** Applies the new width from the next transaction group on. The added space is available immediately. */
function useNewWidth(pool: Pool, topLevel: number): void {
  changeTopLevel(pool, topLevel, (top) => {
    const disks = top.vdev.type === 'leaf' ? 1 : top.vdev.children.length;
    return expandVdev({ ...top, widths: [...top.widths, { fromTxg: pool.txg + 1, disks }] });
  });
}

/** Handles the reflow's completion timer and starts a scrub, because the reflow does not verify checksums. */
export function endExpansion(ctx: ZfsContext, host: string, pool: Pool): void {
  delete pool.expansionTimer;
  const expansion = runningExpansion(pool);
  if (!expansion) return;
  syncPool(ctx, pool);
  const progress = withSpeed(expansion.progress, ctx.nowMs, 0);
  pool.expansion = { ...expansion, state: 'finished', endedAtMs: ctx.nowMs, progress };
  useNewWidth(pool, expansion.topLevel);
  syncPool(ctx, pool);
  ctx.emit('zfs.expansion-finished', { pool: pool.name, topLevel: expansion.topLevel }, host);
  beginScan(ctx, host, pool, 'scrub');
}
