/** Scrub and resilver (`dsl_scan.c`). Only one runs at a time, and a resilver takes priority. */
import { allReachableRuns, toErrorLogEntries } from './blocks/owners.ts';
import { isReadable } from './blocks/readable.ts';
import { applyFindings, verifyRuns } from './blocks/verify.ts';
import { postChecksumErrors } from './error-events.ts';
import { replaceErrors } from './error-log.ts';
import { hasFailingDevice, readablePool, recordFailedRequests } from './io-errors.ts';
import { postEvent } from './kernel-events.ts';
import type { ZfsContext } from './pool-state.ts';
import { leftMs, withSpeed } from './progress.ts';
import { finishResilver } from './resilver.ts';
import { allocatedTotal, scanSpeed } from './scan-speed.ts';
import type { Pool, Scan } from './types.ts';
import { leafSpeed } from './vdev/leaf-speed.ts';
import { poolLeaves } from './vdev/tree.ts';

export type ScanRefusal =
  | { readonly rule: 'scrub.already-running' }
  | { readonly rule: 'scrub.paused' }
  | { readonly rule: 'scrub.resilver-running' }
  | { readonly rule: 'scrub.not-running' }
  | { readonly rule: 'scrub.device-missing' };

export type ScanResult = { readonly ok: true } | { readonly ok: false; readonly refusal: ScanRefusal };

const DONE: ScanResult = { ok: true };

function refuse(rule: ScanRefusal['rule']): ScanResult {
  return { ok: false, refusal: { rule } };
}

export function isScanning({ scan }: Pick<Pool, 'scan'>, what?: Scan['function']): boolean {
  return scan?.state === 'running' && (what === undefined || scan.function === what);
}

/** Whether a sequential resilver is running. It blocks other scans. */
export function isRebuilding({ rebuilds }: Pick<Pool, 'rebuilds'>): boolean {
  return rebuilds?.some(({ state }) => state === 'running') === true;
}

/** Current speed in bytes per second; 0 while `zfs_scan_suspend_progress` is set. */
function speedNow(ctx: ZfsContext, host: string, pool: Pool): number {
  if (ctx.world.zfs[host]?.parameters.zfs_scan_suspend_progress === 1) return 0;
  return scanSpeed(pool, (leaf) => leafSpeed(ctx.world, host, leaf));
}

function scheduleEnd(ctx: ZfsContext, host: string, pool: Pool, scan: Scan): void {
  ctx.cancel(pool.scanTimer);
  delete pool.scanTimer;
  const ms = leftMs(scan.progress, ctx.nowMs);
  if (ms !== undefined) pool.scanTimer = ctx.schedule(ms, 'zfs.scan-done', { host, pool: pool.guid });
}

/** Starts a scan, replacing the previous one. */
export function beginScan(ctx: ZfsContext, host: string, pool: Pool, what: Scan['function']): void {
  const scan: Scan = {
    function: what,
    state: 'running',
    startedAtMs: ctx.nowMs,
    progress: {
      atMs: ctx.nowMs,
      doneBytes: 0,
      totalBytes: allocatedTotal(pool),
      bytesPerSecond: speedNow(ctx, host, pool),
    },
    repairedBytes: 0,
    errors: 0,
    upToTxg: pool.txg,
  };
  pool.scan = scan;
  postEvent(ctx, host, pool, `sysevent.fs.zfs.${what}_start`);
  ctx.emit('zfs.scan-started', { pool: pool.name, function: what }, host);
  scheduleEnd(ctx, host, pool, scan);
}

/** `zpool scrub`: starts a scrub or resumes a paused one. */
export function startScrub(ctx: ZfsContext, host: string, pool: Pool): ScanResult {
  if (isScanning(pool, 'resilver') || isRebuilding(pool)) return refuse('scrub.resilver-running');
  if (isScanning(pool, 'scrub')) return refuse('scrub.already-running');
  if (pool.scan?.state === 'paused') resumeScan(ctx, host, pool, pool.scan);
  else beginScan(ctx, host, pool, 'scrub');
  return DONE;
}

function resumeScan(ctx: ZfsContext, host: string, pool: Pool, paused: Scan): void {
  const { pausedAtMs: _, ...scan } = paused;
  const progress = withSpeed({ ...scan.progress, atMs: ctx.nowMs }, ctx.nowMs, speedNow(ctx, host, pool));
  pool.scan = { ...scan, state: 'running', progress };
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.scrub_resume');
  scheduleEnd(ctx, host, pool, pool.scan);
}

/** `zpool scrub -p`: pauses a scrub. A resilver cannot be paused (`dsl_scrub_pause_resume_check()`). */
export function pauseScrub(ctx: ZfsContext, host: string, pool: Pool): ScanResult {
  const { scan } = pool;
  if (scan?.state === 'paused') return refuse('scrub.paused');
  if (!scan || !isScanning(pool, 'scrub')) return refuse('scrub.not-running');
  ctx.cancel(pool.scanTimer);
  delete pool.scanTimer;
  pool.scan = {
    ...scan,
    state: 'paused',
    pausedAtMs: ctx.nowMs,
    progress: withSpeed(scan.progress, ctx.nowMs, 0),
  };
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.scrub_paused');
  return DONE;
}

/** `zpool scrub -s`: cancels a running or paused scrub. */
export function stopScrub(ctx: ZfsContext, host: string, pool: Pool): ScanResult {
  const { scan } = pool;
  if (scan?.function !== 'scrub' || (scan.state !== 'running' && scan.state !== 'paused')) {
    return refuse('scrub.not-running');
  }
  ctx.cancel(pool.scanTimer);
  delete pool.scanTimer;
  const progress = withSpeed(scan.progress, ctx.nowMs, 0);
  pool.scan = { ...scan, state: 'canceled', endedAtMs: ctx.nowMs, progress };
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.scrub_abort');
  ctx.emit('zfs.scan-canceled', { pool: pool.name, function: 'scrub' }, host);
  return DONE;
}

/** Whether a readable leaf is missing data. */
export function isResilverNeeded(pool: Pool): boolean {
  return poolLeaves(pool).some((leaf) => isReadable(leaf) && leaf.missingTxgs.length > 0);
}

/** Starts a resilver if a new or returning leaf is missing data. It replaces any running scan. */
export function resilverIfNeeded(ctx: ZfsContext, host: string, pool: Pool): void {
  if (isResilverNeeded(pool) && !pool.isSuspended && !isRebuilding(pool))
    beginScan(ctx, host, pool, 'resilver');
}

/** Recomputes the scan's speed after module parameters or devices have changed. */
export function adjustScan(ctx: ZfsContext, host: string, pool: Pool): void {
  const { scan } = pool;
  if (!scan || !isScanning(pool)) return;
  pool.scan = { ...scan, progress: withSpeed(scan.progress, ctx.nowMs, speedNow(ctx, host, pool)) };
  scheduleEnd(ctx, host, pool, pool.scan);
}

function finishScrub(ctx: ZfsContext, host: string, pool: Pool, scan: Scan): void {
  const runs = allReachableRuns(pool);
  const findings = verifyRuns(pool, runs, readablePool(ctx.world, host, pool));
  postChecksumErrors(ctx, host, pool, findings.leaves, 'scrub');
  applyFindings(pool, findings);
  const lost = toErrorLogEntries(pool, findings.lost);
  replaceErrors(pool, lost.blocks);
  const refused = hasFailingDevice(ctx.world, host, pool, 'read')
    ? recordFailedRequests(ctx, host, pool, [...runs], { type: 'read', isScrub: true }).bytes
    : 0;
  pool.scan = { ...scan, repairedBytes: findings.repairedBytes + refused, errors: lost.count };
}

/** Handles a scan's completion timer. */
export function endScan(ctx: ZfsContext, host: string, pool: Pool): void {
  const { scan } = pool;
  delete pool.scanTimer;
  if (!scan || !isScanning(pool)) return;
  const ended: Scan = {
    ...scan,
    state: 'finished',
    endedAtMs: ctx.nowMs,
    progress: withSpeed(scan.progress, ctx.nowMs, 0),
  };
  if (scan.function === 'scrub') finishScrub(ctx, host, pool, ended);
  else finishResilver(pool, ended);
  postEvent(ctx, host, pool, `sysevent.fs.zfs.${scan.function}_finish`);
  const { repairedBytes = 0 } = pool.scan ?? {};
  ctx.emit('zfs.scan-finished', { pool: pool.name, function: scan.function, repairedBytes }, host);
}
