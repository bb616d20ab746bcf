/** The log of permanent errors that `zpool status -v` lists. */
import type { ObjectTree } from './blocks/types.ts';
import type { DamagedBlock, ErrorLog, Pool } from './types.ts';

export const NO_ERRORS: ErrorLog = { last: [], scrub: [] };

function isSame(a: DamagedBlock, b: DamagedBlock): boolean {
  return (
    a.datasetGuid === b.datasetGuid &&
    a.objectId === b.objectId &&
    a.block === b.block &&
    a.birthTxg === b.birthTxg
  );
}

function including(list: readonly DamagedBlock[], found: readonly DamagedBlock[]): readonly DamagedBlock[] {
  const fresh = found.filter((block) => !list.some((known) => isSame(known, block)));
  return fresh.length === 0 ? list : [...list, ...fresh];
}

/** Used instead of a dataset GUID for blocks of the pool's own metadata. */
const POOL_ITSELF = '';

/** Logs `reads` unrecoverable reads of pool metadata. */
export function logLostMetadata(pool: Pool, reads: number): void {
  const { txg: birthTxg } = pool;
  logErrors(
    pool,
    Array.from({ length: reads }, (_, objectId) => ({
      datasetGuid: POOL_ITSELF,
      objectId,
      block: 0,
      birthTxg,
    })),
  );
}

/** Drops the metadata errors. They were logged while the pool was unwritable, so they existed only in memory. */
export function forgetLostMetadata(pool: Pool): void {
  const isWritten = ({ datasetGuid }: DamagedBlock) => datasetGuid !== POOL_ITSELF;
  pool.errorLog = { ...pool.errorLog, last: pool.errorLog.last.filter(isWritten) };
}

/** Adds errors found by an ordinary read. */
export function logErrors(pool: Pool, found: readonly DamagedBlock[]): void {
  const last = including(pool.errorLog.last, found);
  if (last !== pool.errorLog.last) pool.errorLog = { ...pool.errorLog, last };
}

/** Replaces the log with the errors that a finished scrub found. */
export function replaceErrors(pool: Pool, found: readonly DamagedBlock[]): void {
  pool.errorLog = { last: including([], found), scrub: [] };
}

function pathIn(tree: ObjectTree, error: DamagedBlock): string | undefined {
  const entry = Object.entries(tree.objects).find(
    ([, { id, runs }]) =>
      id === error.objectId &&
      runs.some(
        ({ first, count, birthTxg }) =>
          birthTxg === error.birthTxg && first <= error.block && error.block < first + count,
      ),
  );
  return entry?.[0];
}

/** The dataset name shown for pool metadata, as in `<metadata>:<0x1>`. */
export const METADATA = '<metadata>';

/** One line of the error list. `path` is relative to the dataset or snapshot, and empty for a volume. */
export interface ErrorName {
  readonly dataset: string;
  readonly snapshot?: string;
  readonly path: string;
}

/**
 * Lists the files that hold lost blocks: in snapshots, oldest first, then in the head. Unreferenced blocks are
 * omitted.
 */
export function namesOfErrors(pool: Pool): readonly ErrorName[] {
  const names: ErrorName[] = [];
  const add = (name: ErrorName) => {
    const isKnown = names.some(
      ({ dataset, snapshot, path }) =>
        dataset === name.dataset && snapshot === name.snapshot && path === name.path,
    );
    if (!isKnown) names.push(name);
  };
  for (const error of pool.errorLog.last) {
    if (error.datasetGuid === POOL_ITSELF)
      add({ dataset: METADATA, path: `<0x${error.objectId.toString(16)}>` });
    for (const [dataset, { guid, head, snapshots }] of Object.entries(pool.content.datasets)) {
      if (guid !== error.datasetGuid) continue;
      for (const { name, tree } of snapshots) {
        const path = pathIn(tree, error);
        if (path !== undefined) add({ dataset, snapshot: name, path });
      }
      const path = pathIn(head, error);
      if (path !== undefined) add({ dataset, path });
    }
  }
  return names;
}
