/** Implements `zpool reguid`, which changes a pool's GUID (`spa_change_guid()`). */
import { postEvent } from '../kernel-events.ts';
import { newGuid, type ZfsContext } from '../pool-state.ts';
import { syncPool } from '../txg.ts';
import type { Pool } from '../types.ts';
import { poolHealth } from '../vdev/state.ts';
import { checkpointRefusal } from './attach-check.ts';
import { writeLabels } from './labels.ts';
import { type PoolRefusal, type PoolResult, refuse } from './refusal.ts';
import { adjustTasks } from './tasks.ts';

function validateReguid(ctx: ZfsContext, host: string, pool: Pool, wanted?: string): PoolRefusal | undefined {
  const hindered = checkpointRefusal(pool);
  if (hindered) return hindered;
  if (poolHealth(pool).state !== 'online') return { rule: 'pool.not-whole' };
  const isTaken = wanted !== undefined && ctx.world.zfs[host]?.pools[wanted] !== undefined;
  return isTaken ? { rule: 'pool.exists', pool: wanted } : undefined;
}

/** Sets the pool's GUID to `wanted` or a random one. Returns a new `Pool` object that replaces the old one. */
export function changeGuid(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  wanted?: string,
): PoolResult<{ readonly pool: Pool }> {
  const zfs = ctx.world.zfs[host];
  const refusal = validateReguid(ctx, host, pool, wanted);
  if (!zfs || refusal) return refuse(refusal ?? { rule: 'pool.not-here' });
  syncPool(ctx, pool);
  const changed: Pool = { ...pool, guid: wanted ?? newGuid(ctx) };
  delete zfs.pools[pool.guid];
  zfs.pools[changed.guid] = changed;
  writeLabels(ctx, host, changed);
  adjustTasks(ctx, host, changed);
  postEvent(ctx, host, changed, 'sysevent.fs.zfs.config_sync');
  postEvent(ctx, host, changed, 'sysevent.fs.zfs.pool_reguid');
  return { ok: true, pool: changed };
}
