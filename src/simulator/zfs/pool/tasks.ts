/** Pauses and resumes a pool's background work, such as scans, removals and expansions. */
import type { ZfsContext } from '../pool-state.ts';
import { withSpeed } from '../progress.ts';
import { adjustRebuilds, pauseRebuilds } from '../rebuild.ts';
import { adjustScan } from '../scan.ts';
import type { Pool } from '../types.ts';
import { adjustExpansion, pauseExpansion } from './expansion.ts';
import { adjustPasses, pausePasses } from './passes.ts';
import { adjustRemoval, pauseRemoval } from './removal.ts';

/** Continues all background work at the speed that devices and module parameters now allow. */
export function adjustTasks(ctx: ZfsContext, host: string, pool: Pool): void {
  adjustScan(ctx, host, pool);
  adjustRebuilds(ctx, host, pool);
  adjustRemoval(ctx, host, pool);
  adjustExpansion(ctx, host, pool);
  adjustPasses(ctx, host, pool);
}

/** Pauses all background work and cancels its timers, when the pool is unloaded or suspended. */
export function pauseTasks(ctx: ZfsContext, pool: Pool): void {
  ctx.cancel(pool.scanTimer);
  delete pool.scanTimer;
  const { scan } = pool;
  if (scan?.state === 'running') pool.scan = { ...scan, progress: withSpeed(scan.progress, ctx.nowMs, 0) };
  pauseRebuilds(ctx, pool);
  pauseRemoval(ctx, pool);
  pauseExpansion(ctx, pool);
  pausePasses(ctx, pool);
  ctx.cancel(pool.syncTimer);
  delete pool.syncTimer;
  delete pool.isResilverDue;
}
