/** Detects that the dataset of a running guest has run out of space, because of a full pool or a quota. */
import { earliestFullAtMs, isGrowing, MIN_FREE_BYTES, scheduleSpaceCheck } from '../../os/space-check.ts';
import { bytesLeft } from '../dataset/free-space.ts';
import { catchUpWorkloads } from '../guest-workload.ts';
import { importedPools, type ZfsContext, zfsOf } from '../pool-state.ts';
import { syncPool } from '../txg.ts';
import type { Pool } from '../types.ts';
import { datasetSpace } from './dataset-space.ts';

/** Whether a guest's write is refused. ZFS first syncs the open transaction group, which may free space. */
export function isDatasetFull(ctx: ZfsContext, pool: Pool, name: string): boolean {
  if (bytesLeft(pool, name) >= MIN_FREE_BYTES) return false;
  if (pool.onDisk) syncPool(ctx, pool);
  return datasetSpace(pool, name).available < MIN_FREE_BYTES;
}

function checkPool(ctx: ZfsContext, host: string, pool: Pool): void {
  const all = Object.entries(zfsOf(ctx.world, host)?.writers ?? {}).flatMap(([name, writer]) => {
    const dataset = pool.content.datasets[name];
    return dataset ? [{ writer, dataset, freeBytes: datasetSpace(pool, name).available }] : [];
  });
  const writing = all.filter(({ freeBytes }) => freeBytes >= MIN_FREE_BYTES);
  if (writing.length < all.length) ctx.emit('os.space-exhausted', {}, host);
  const growing = writing
    .filter(({ writer, dataset }) => isGrowing(writer, dataset.snapshots.at(-1)?.createdAtMs))
    .map(({ writer }) => writer);
  const atMs = earliestFullAtMs(growing, Math.min(...writing.map(({ freeBytes }) => freeBytes)));
  if (atMs > ctx.nowMs) {
    scheduleSpaceCheck(ctx, 'zfs.space-check', host, atMs);
    return;
  }
  catchUpWorkloads(ctx, host);
  // Every sync schedules the next check.
  if (pool.onDisk) syncPool(ctx, pool);
}

/** Reports full datasets of a host's guests, and applies the guests' writes if those could fill one by now. */
export function checkDatasetSpace(ctx: ZfsContext, host: string): void {
  for (const pool of importedPools(ctx.world, host))
    if (!pool.isSuspended && !pool.isReadOnly) checkPool(ctx, host, pool);
}
