/** `zpool trim` and `zpool initialize`: passes over the free space of single devices (`vdev_trim.c`, `vdev_initialize.c`). */

import { poolByGuid, type ZfsContext } from '../pool-state.ts';
import { leftMs, withSpeed } from '../progress.ts';
import { topLevelSpace } from '../space/space.ts';
import type { Pool } from '../types.ts';
import { placedVdevs } from '../vdev/find.ts';
import { leafSpeed } from '../vdev/leaf-speed.ts';
import { isUsable } from '../vdev/state.ts';
import { changeLeaves } from '../vdev/tree.ts';
import type { BackgroundPass, LeafVdev, Progress, TopLevel } from '../vdev/types.ts';
import { DONE, type PoolRefusal, type PoolResult, refuse } from './refusal.ts';

export type Pass = 'trim' | 'initialize';
/**
 * An action on a trim or initialise pass. After `cancel`, the next pass starts from the beginning. `uninit` clears
 * all record of the pass.
 */
export type PassRequest = 'start' | 'cancel' | 'suspend' | 'uninit';

const PASSES = ['trim', 'initialize'] as const;
/** The speed of TRIM in bytes per second. It is high because no data is transferred. */
const TRIM_SPEED = 100_000_000_000;

function speedOf(ctx: ZfsContext, host: string, leaf: LeafVdev, what: Pass): number {
  return what === 'trim' ? TRIM_SPEED : leafSpeed(ctx.world, host, leaf);
}

/** One leaf's share of the vdev's free space. */
function freeBytes(pool: Pool, top: TopLevel): number {
  const { freeBytes: free } = topLevelSpace(pool, top);
  return 'parity' in top.vdev ? Math.floor(free / top.vdev.children.length) : free;
}

function leafOf(pool: Pool, guid: string): { readonly leaf: LeafVdev; readonly top: TopLevel } | undefined {
  for (const { vdev, top } of placedVdevs(pool)) {
    if (vdev.type === 'leaf' && vdev.guid === guid) return { leaf: vdev, top };
  }
  return undefined;
}

function setPass(pool: Pool, guid: string, what: Pass, pass: BackgroundPass | undefined): void {
  changeLeaves(pool, (leaf) => {
    if (leaf.guid !== guid) return leaf;
    const { [what]: _former, ...rest } = leaf;
    return pass ? { ...rest, [what]: pass } : rest;
  });
}

/** Schedules the completion timer and returns it with the progress. */
function scheduleEnd(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  leaf: LeafVdev,
  what: Pass,
  progress: Progress,
): Pick<BackgroundPass, 'progress' | 'timer'> {
  const ms = leftMs(progress, ctx.nowMs) ?? 0;
  const timer = ctx.schedule(ms, 'zfs.pass-done', { host, pool: pool.guid, leaf: leaf.guid, what });
  return { progress, timer };
}

function halted(ctx: ZfsContext, pass: BackgroundPass): Omit<BackgroundPass, 'timer'> {
  ctx.cancel(pass.timer);
  const { state, sinceMs, progress } = pass;
  return { state, sinceMs, progress: withSpeed(progress, ctx.nowMs, 0) };
}

function validateRequest(
  leaf: LeafVdev | undefined,
  what: Pass,
  request: PassRequest,
): PoolRefusal | undefined {
  if (!leaf) return { rule: 'pass.no-device' };
  if (!isUsable(leaf)) return { rule: 'pass.unwritable' };
  const state = leaf[what]?.state;
  if (request === 'start') return state === 'active' ? { rule: 'pass.running' } : undefined;
  if (request === 'uninit') {
    if (state === 'active') return { rule: 'pass.running' };
    return state === undefined ? { rule: 'pass.not-running' } : undefined;
  }
  const mayEnd = state === 'active' || (request === 'cancel' && state === 'suspended');
  return mayEnd ? undefined : { rule: 'pass.not-running' };
}

/** Starts or stops a pass on the leaf with this GUID. Starting a suspended pass resumes it. */
export function changePass(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  guid: string,
  what: Pass,
  request: PassRequest,
): PoolResult {
  const found = leafOf(pool, guid);
  const refusal = validateRequest(found?.leaf, what, request);
  if (!found || refusal) return refuse(refusal ?? { rule: 'pass.no-device' });
  const { leaf, top } = found;
  const former = leaf[what];
  if (request === 'start') {
    const speed = speedOf(ctx, host, leaf, what);
    const isResumed = former?.state === 'suspended';
    const fresh = { atMs: ctx.nowMs, doneBytes: 0, totalBytes: freeBytes(pool, top), bytesPerSecond: speed };
    const progress = isResumed ? withSpeed(former.progress, ctx.nowMs, speed) : fresh;
    const pass = scheduleEnd(ctx, host, pool, leaf, what, progress);
    setPass(pool, guid, what, { state: 'active', sinceMs: ctx.nowMs, ...pass });
    return DONE;
  }
  const state = request === 'suspend' ? ('suspended' as const) : ('canceled' as const);
  const pass = former && { ...halted(ctx, former), state, sinceMs: ctx.nowMs };
  setPass(pool, guid, what, request === 'uninit' ? undefined : pass);
  return DONE;
}

/** Handles a pass's completion timer. */
export function endPass(ctx: ZfsContext, host: string, poolGuid: string, guid: string, what: Pass): void {
  const pool = poolByGuid(ctx.world, host, poolGuid);
  const leaf = pool && leafOf(pool, guid)?.leaf;
  const pass = leaf?.[what];
  if (!pool || !leaf || pass?.state !== 'active') return;
  setPass(pool, guid, what, { ...halted(ctx, pass), state: 'complete', sinceMs: ctx.nowMs });
  ctx.emit('zfs.pass-finished', { pool: pool.name, device: leaf.path, what }, host);
}

function* activePasses(pool: Pool): Generator<readonly [LeafVdev, Pass, BackgroundPass]> {
  for (const { vdev } of placedVdevs(pool)) {
    if (vdev.type !== 'leaf') continue;
    for (const what of PASSES) {
      const pass = vdev[what];
      if (pass?.state === 'active') yield [vdev, what, pass];
    }
  }
}

/** Pauses the passes when the host stops using the pool. */
export function pausePasses(ctx: ZfsContext, pool: Pool): void {
  for (const [leaf, what, pass] of [...activePasses(pool)]) {
    setPass(pool, leaf.guid, what, halted(ctx, pass));
  }
}

/** Continues active passes, for example after an import. They stay paused on unusable devices. */
export function adjustPasses(ctx: ZfsContext, host: string, pool: Pool): void {
  for (const [leaf, what, pass] of [...activePasses(pool)]) {
    const { state, sinceMs, progress } = halted(ctx, pass);
    const speed = isUsable(leaf) ? speedOf(ctx, host, leaf, what) : 0;
    const next = withSpeed(progress, ctx.nowMs, speed);
    const rest = speed === 0 ? { progress: next } : scheduleEnd(ctx, host, pool, leaf, what, next);
    setPass(pool, leaf.guid, what, { state, sinceMs, ...rest });
  }
}
