/**
 * The `resilver_defer` feature: a device that needs data during a resilver waits for the next one instead of
 * restarting it.
 */
import { isEnabled } from '../features.ts';
import type { ZfsContext } from '../pool-state.ts';
import { isScanning } from '../scan.ts';
import { requestResilver } from '../txg.ts';
import type { Pool } from '../types.ts';
import { changeLeaves, poolLeaves } from '../vdev/tree.ts';

/** Defers this leaf's resilver if one is running. Returns whether it was deferred. */
export function deferResilver(pool: Pool, guid: string): boolean {
  if (!isScanning(pool, 'resilver') || !isEnabled(pool.features, 'resilver_defer')) return false;
  changeLeaves(pool, (leaf) => (leaf.guid === guid ? { ...leaf, isDeferred: true } : leaf));
  return true;
}

/** Starts the resilver of deferred leaves after the previous one has finished. */
export function resilverDeferred(ctx: ZfsContext, host: string, pool: Pool): void {
  if (!poolLeaves(pool).some(({ isDeferred }) => isDeferred)) return;
  changeLeaves(pool, ({ isDeferred: _, ...leaf }) => leaf);
  requestResilver(ctx, host, pool);
}
