/** Tells the operating system whether its root dataset has space left. */
import { MIN_FREE_BYTES, watchRootSpace } from '../../os/space-check.ts';
import type { ZfsContext } from '../pool-state.ts';
import type { Pool } from '../types.ts';
import { datasetSpace } from './dataset-space.ts';

export const ROOT_DATASET = 'rpool/ROOT/pve-1';

/** Call after each sync of a pool. */
export function reportRootSpace(ctx: ZfsContext, host: string, pool: Pool): void {
  const os = ctx.world.os[host];
  if (os?.zfsRoot?.poolGuid !== pool.guid || !pool.content.datasets[ROOT_DATASET]) return;
  if (datasetSpace(pool, ROOT_DATASET).available < MIN_FREE_BYTES) os.isRootDatasetFull = true;
  else delete os.isRootDatasetFull;
  watchRootSpace(ctx, host);
}
