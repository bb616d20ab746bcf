/** Checks a dataset's remaining space and quotas, counting uncommitted writes. */
import { datasetSpace } from '../space/dataset-space.ts';
import type { Pool } from '../types.ts';
import { sizeProperty } from './effective.ts';
import { lineage } from './names.ts';
import { pendingBytes } from './pending-space.ts';

/** Bytes that may still be written now, before anything is refused. */
export function bytesLeft(pool: Pool, name: string): number {
  const root = lineage(name).at(-1) ?? name;
  return datasetSpace(pool, name).available - pendingBytes(pool, root);
}

/** Whether `comingBytes` more would reach a quota of the dataset or an ancestor. */
export function isQuotaReached(pool: Pool, name: string, comingBytes: number): boolean {
  const { referenced } = datasetSpace(pool, name);
  const refquota = sizeProperty(pool, name, 'refquota');
  if (refquota > 0 && referenced + pendingBytes(pool, name) + comingBytes >= refquota) return true;
  return lineage(name).some((ancestor) => {
    const quota = sizeProperty(pool, ancestor, 'quota');
    return (
      quota > 0 && datasetSpace(pool, ancestor).used + pendingBytes(pool, ancestor) + comingBytes >= quota
    );
  });
}
