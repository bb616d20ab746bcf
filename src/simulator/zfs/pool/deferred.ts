/** Devices that come while a resilver runs wait for their turn (feature `resilver_defer`): it is not begun anew for them. */
import { isEnabled } from '../features.ts';
import type { ZfsContext } from '../pool-state.ts';
import { isScanning } from '../scan.ts';
import { requestResilver } from '../txg.ts';
import type { Pool } from '../types.ts';
import { changeLeaves, poolLeaves } from '../vdev/tree.ts';

/** Lets the leaf with this guid wait, if there is something to wait for. */
export function deferResilver(pool: Pool, guid: string): boolean {
  if (!isScanning(pool, 'resilver') || !isEnabled(pool.features, 'resilver_defer')) return false;
  changeLeaves(pool, (leaf) => (leaf.guid === guid ? { ...leaf, isDeferred: true } : leaf));
  return true;
}

/** A resilver is over: whoever waited for that is next. */
export function resilverDeferred(ctx: ZfsContext, host: string, pool: Pool): void {
  if (!poolLeaves(pool).some(({ isDeferred }) => isDeferred)) return;
  changeLeaves(pool, ({ isDeferred: _, ...leaf }) => leaf);
  requestResilver(ctx, host, pool);
}
