/** Unloads the pools of a host that powers off. They are not exported, and uncommitted writes are lost. */
import { importedPools, type ZfsContext } from '../pool-state.ts';
import { syncPool } from '../txg.ts';
import { unloadPool } from './unload.ts';

/** Unloads all imported pools. With `isOrderly`, for a clean shutdown, each is synced first. */
export function unloadHostPools(ctx: ZfsContext, host: string, isOrderly: boolean): void {
  for (const pool of importedPools(ctx.world, host)) {
    if (isOrderly) syncPool(ctx, pool);
    unloadPool(ctx, pool);
  }
}
