/** `zpool export` and `zpool destroy`. */
import { postEvent } from '../kernel-events.ts';
import type { ZfsContext } from '../pool-state.ts';
import { importedPools } from '../pool-state.ts';
import { syncPool } from '../txg.ts';
import type { Pool } from '../types.ts';
import { pruneUnlabelledPools, writeLabels } from './labels.ts';
import { DONE, type PoolResult, refuse } from './refusal.ts';
import { unmountedContent } from './renamed-content.ts';
import { isSpareInUse } from './spares.ts';
import { pauseTasks } from './tasks.ts';
import { clearTemporaryProperties } from './unload.ts';

function sharesActiveSpare(ctx: ZfsContext, host: string, pool: Pool): boolean {
  const others = importedPools(ctx.world, host).filter((other) => other.guid !== pool.guid);
  return pool.spares.some(
    ({ leaf }) =>
      isSpareInUse(pool, leaf.guid) &&
      others.some((other) => other.spares.some((spare) => spare.leaf.guid === leaf.guid)),
  );
}

function releasePool(ctx: ZfsContext, host: string, pool: Pool, state: 'exported' | 'destroyed'): void {
  pauseTasks(ctx, pool);
  clearTemporaryProperties(pool);
  pool.state = state;
  pool.content = unmountedContent(pool.content);
  writeLabels(ctx, host, pool);
  pool.isLoaded = false;
  pool.isReadOnly = false;
  const zfs = ctx.world.zfs[host];
  if (zfs) pruneUnlabelledPools(zfs);
}

/** Checks that the pool can be exported. The caller has already unmounted its datasets. */
function checkExport(ctx: ZfsContext, host: string, pool: Pool, isForced: boolean): PoolResult {
  if (pool.isSuspended) return refuse({ rule: 'pool.suspended' });
  return !isForced && sharesActiveSpare(ctx, host, pool)
    ? refuse({ rule: 'pool.shared-spare-in-use' })
    : DONE;
}

export function exportPool(ctx: ZfsContext, host: string, pool: Pool, isForced: boolean): PoolResult {
  const checked = checkExport(ctx, host, pool, isForced);
  if (!checked.ok) return checked;
  syncPool(ctx, pool);
  if (pool.isSuspended) return refuse({ rule: 'pool.suspended' });
  releasePool(ctx, host, pool, 'exported');
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.pool_export');
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
  ctx.emit('zfs.pool-exported', { pool: pool.name }, host);
  return DONE;
}

export function destroyPool(ctx: ZfsContext, host: string, pool: Pool): PoolResult {
  if (pool.isReadOnly) return refuse({ rule: 'pool.read-only' });
  if (pool.isSuspended) return refuse({ rule: 'pool.suspended' });
  syncPool(ctx, pool);
  if (pool.isSuspended) return refuse({ rule: 'pool.suspended' });
  releasePool(ctx, host, pool, 'destroyed');
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.pool_destroy');
  postEvent(ctx, host, pool, 'sysevent.fs.zfs.config_sync');
  ctx.emit('zfs.pool-destroyed', { pool: pool.name }, host);
  return DONE;
}
