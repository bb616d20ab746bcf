/**
 * The intent log (ZIL) persists synchronous writes immediately, and ZFS replays it at the next import. The simulator
 * replays it at the power failure, because the pool cannot be observed in between.
 */
import { propertyValue } from './dataset/effective.ts';
import type { ZfsContext } from './pool-state.ts';
import { discardOpenGroup, syncPool } from './txg.ts';
import type { Pool, PoolContent } from './types.ts';

/** Returns the datasets with `sync=always` that have uncommitted changes, with those changes applied. */
function loggedDatasets(pool: Pool, open: PoolContent): PoolContent['datasets'] {
  const found = Object.entries(open.datasets).flatMap(([name, { guid, head }]) => {
    const onDisk = pool.content.datasets[name];
    const isLogged = onDisk?.guid === guid && propertyValue(pool, name, 'sync') === 'always';
    return isLogged && onDisk.head !== head ? [[name, { ...onDisk, head }] as const] : [];
  });
  return Object.fromEntries(found);
}

/** Discards the open transaction group, except for the writes in the intent log. */
export function applyPowerLoss(ctx: ZfsContext, pool: Pool): void {
  const open = pool.content;
  discardOpenGroup(ctx, pool);
  const datasets = loggedDatasets(pool, open);
  if (pool.isSuspended || Object.keys(datasets).length === 0) return;
  pool.onDisk = pool.content;
  pool.content = { ...pool.content, datasets: { ...pool.content.datasets, ...datasets } };
  syncPool(ctx, pool);
}
