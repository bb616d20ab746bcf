/**
 * Sequential resilver (`vdev_rebuild.c`): rebuilds one top-level vdev in address order without verifying checksums. A
 * scrub of the whole pool follows.
 */
import { postEvent } from './kernel-events.ts';
import type { ZfsContext } from './pool-state.ts';
import { leftMs, withSpeed } from './progress.ts';
import { markLeavesResilvered, missingBytes } from './resilver.ts';
import { beginScan, isScanning, resilverIfNeeded } from './scan.ts';
import { topLevelSpeed } from './scan-speed.ts';
import { lengthOf } from './space/ranges.ts';
import { usedSpace } from './space/used-space.ts';
import type { Pool, Progress, Rebuild } from './types.ts';
import { leafSpeed } from './vdev/leaf-speed.ts';
import { findTopLevel, leavesOf } from './vdev/tree.ts';
import type { TopLevel } from './vdev/types.ts';

function setRebuild(pool: Pool, rebuild: Rebuild): void {
  const others = (pool.rebuilds ?? []).filter(({ topLevel }) => topLevel !== rebuild.topLevel);
  pool.rebuilds = [...others, rebuild].sort((a, b) => a.topLevel - b.topLevel);
}

/** Returns the rebuild with the new progress and reschedules its completion timer. */
function reschedule(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  rebuild: Rebuild,
  progress: Progress,
): Rebuild {
  const { timer: old, ...rest } = rebuild;
  ctx.cancel(old);
  const ms = leftMs(progress, ctx.nowMs);
  if (ms === undefined) return { ...rest, progress };
  const { topLevel } = rebuild;
  const timer = ctx.schedule(ms, 'zfs.rebuild-done', { host, pool: pool.guid, topLevel });
  return { ...rest, progress, timer };
}

function speedNow(ctx: ZfsContext, host: string, pool: Pool, top: TopLevel): number {
  return topLevelSpeed(pool, top, (leaf) => leafSpeed(ctx.world, host, leaf));
}

/** Starts rebuilding the members of this vdev that are missing data. */
export function beginRebuild(ctx: ZfsContext, host: string, pool: Pool, topLevel: number): void {
  const top = findTopLevel(pool, topLevel);
  if (!top) return;
  ctx.cancel(pool.rebuilds?.find((rebuild) => rebuild.topLevel === topLevel)?.timer);
  const progress = {
    atMs: ctx.nowMs,
    doneBytes: 0,
    totalBytes: lengthOf(usedSpace(pool).get(topLevel) ?? []),
    bytesPerSecond: speedNow(ctx, host, pool, top),
  };
  const begun = { topLevel, state: 'running', startedAtMs: ctx.nowMs, upToTxg: pool.txg } as const;
  setRebuild(pool, reschedule(ctx, host, pool, { ...begun, rebuiltBytes: 0, progress }, progress));
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.resilver_start', { vdev: top.vdev });
}

function halt(ctx: ZfsContext, { timer, ...rebuild }: Rebuild): Rebuild {
  ctx.cancel(timer);
  return { ...rebuild, progress: withSpeed(rebuild.progress, ctx.nowMs, 0) };
}

function lacksData(top: TopLevel): boolean {
  return leavesOf(top.vdev).some(({ state, missingTxgs }) => state === 'online' && missingTxgs.length > 0);
}

/** Updates running rebuilds to the current device speed, and cancels those where no online leaf is missing data. */
export function adjustRebuilds(ctx: ZfsContext, host: string, pool: Pool): void {
  for (const rebuild of pool.rebuilds ?? []) {
    const top = findTopLevel(pool, rebuild.topLevel);
    if (rebuild.state !== 'running' || !top) continue;
    if (lacksData(top)) {
      const progress = withSpeed(rebuild.progress, ctx.nowMs, speedNow(ctx, host, pool, top));
      setRebuild(pool, reschedule(ctx, host, pool, rebuild, progress));
    } else {
      setRebuild(pool, { ...halt(ctx, rebuild), state: 'canceled', endedAtMs: ctx.nowMs });
      postEvent(ctx, host, pool, 'sysevent.fs.zfs.resilver_finish', { vdev: top.vdev });
    }
  }
}

/** Pauses the rebuilds when the host stops using the pool. */
export function pauseRebuilds(ctx: ZfsContext, pool: Pool): void {
  for (const rebuild of pool.rebuilds ?? []) {
    if (rebuild.state === 'running') setRebuild(pool, halt(ctx, rebuild));
  }
}

/** Handles a rebuild's completion timer, then starts a scrub to verify checksums unless a scan is running. */
export function endRebuild(ctx: ZfsContext, host: string, pool: Pool, topLevel: number): void {
  const rebuild = pool.rebuilds?.find((one) => one.topLevel === topLevel);
  const top = findTopLevel(pool, topLevel);
  if (rebuild?.state !== 'running' || !top) return;
  const rebuiltBytes = missingBytes(pool, topLevel);
  markLeavesResilvered(pool, rebuild.upToTxg, new Set(leavesOf(top.vdev).map(({ guid }) => guid)));
  setRebuild(pool, { ...halt(ctx, rebuild), state: 'finished', endedAtMs: ctx.nowMs, rebuiltBytes });
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.resilver_finish', { vdev: top.vdev });
  ctx.emit('zfs.rebuild-finished', { pool: pool.name, topLevel }, host);
  resilverIfNeeded(ctx, host, pool);
  if (!isScanning(pool)) beginScan(ctx, host, pool, 'scrub');
}
