/** Derives object set IDs (`objsetid`). */
import type { Dataset } from './dataset-types.ts';
import type { Pool } from './types.ts';

/**
 * The object set ID of a dataset or snapshot created in `createTxg`. The pool's own objects have the lowest IDs, and
 * each dataset takes a few.
 */
export function objectSetId(
  pool: Pick<Pool, 'name' | 'content'>,
  dataset: Dataset,
  createTxg: number,
): number {
  const isRoot = pool.content.datasets[pool.name] === dataset && createTxg === dataset.createTxg;
  return isRoot ? 54 : 64 + 4 * createTxg;
}
