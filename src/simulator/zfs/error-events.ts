/** Posts kernel events for checksum and data errors (`zfs_ereport_start_checksum()`). */

import { leafRange, stripeWidthOf } from './blocks/readable.ts';
import type { BlockRun, Dva, ObjectTree } from './blocks/types.ts';
import type { EventRequest } from './kernel-event-types.ts';
import { postError, postEvent } from './kernel-events.ts';
import { objectSetId } from './object-set.ts';
import type { ZfsContext } from './pool-state.ts';
import type { Pool } from './types.ts';
import { BLOCKS_FROM } from './vdev/device.ts';
import { findTopLevel, leavesOf, liveTopLevels } from './vdev/tree.ts';

/** One copy (`dva`) of a block; `block` is its index within the run. */
export interface BadBlock {
  readonly run: BlockRun;
  readonly dva: Dva;
  readonly block: number;
}

/** The logical address of a block in an error event. It is unrelated to `zfs bookmark`. */
type Bookmark = EventRequest['block'];

/** The bookmark used for the pool's own metadata, which is object set 0. */
const TABLES: Bookmark = { objectSet: 0, object: 0, level: 0, block: 0 };

function* bookmarksOf(tree: ObjectTree, objectSet: number): Generator<readonly [BlockRun, Bookmark]> {
  for (const run of tree.metadata) yield [run, { objectSet, object: 0, level: 0, block: 0 }];
  for (const { id, runs, metadata } of Object.values(tree.objects)) {
    for (const run of runs) yield [run, { objectSet, object: id, level: 0, block: run.first }];
    for (const run of metadata) yield [run, { objectSet, object: id, level: 1, block: 0 }];
  }
}

/** Maps each run to the bookmark of its first block. Runs shared with snapshots are attributed to the head. */
export function bookmarksByRun(pool: Pool): ReadonlyMap<BlockRun, Bookmark> {
  const found = new Map<BlockRun, Bookmark>();
  for (const dataset of Object.values((pool.onDisk ?? pool.content).datasets)) {
    const trees = [
      [dataset.head, dataset.createTxg] as const,
      ...dataset.snapshots.map(({ tree, createTxg }) => [tree, createTxg] as const),
    ];
    for (const [tree, createTxg] of trees)
      for (const [run, bookmark] of bookmarksOf(tree, objectSetId(pool, dataset, createTxg)))
        if (!found.has(run)) found.set(run, bookmark);
  }
  return found;
}

/** Describes the read request that returned the corrupt block. */
export function failedReadRequest(
  pool: Pool,
  names: ReadonlyMap<BlockRun, Bookmark>,
  { run, dva, block }: BadBlock,
  isScrub: boolean,
): EventRequest {
  const top = findTopLevel(pool, dva.vdev);
  const range = leafRange(top ? stripeWidthOf(top.vdev) : 1, dva, { from: block, to: block + 1 });
  const first = names.get(run) ?? TABLES;
  return {
    error: 'checksum',
    type: 'read',
    isScrub,
    place: { offsetBytes: BLOCKS_FROM + range.from, sizeBytes: range.to - range.from },
    block: { ...first, block: first.block + block },
  };
}

/**
 * Posts an event for each corrupt block in `bad`, keyed by leaf GUID. The leaves' error counters are updated later,
 * elsewhere.
 */
export function postChecksumErrors(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  bad: ReadonlyMap<string, { readonly blocks: readonly BadBlock[] }>,
  occasion: 'read' | 'scrub' | 'import',
): void {
  if (bad.size === 0) return;
  const names = bookmarksByRun(pool);
  for (const leaf of liveTopLevels(pool).flatMap(({ vdev }) => leavesOf(vdev))) {
    for (const [index, block] of (bad.get(leaf.guid)?.blocks ?? []).entries()) {
      const errors = { ...leaf.errors, checksum: leaf.errors.checksum + index };
      const request = failedReadRequest(pool, names, block, occasion === 'scrub');
      postError(ctx, host, pool, { ...leaf, errors }, request, occasion === 'import' ? 'import' : 'none');
    }
  }
  const leaves = [...bad.keys()];
  ctx.emit('zfs.checksum-errors', { pool: pool.name, leaves }, host);
}

/** Posts an event for a block that no copy or parity can restore. */
export function postDataError(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  lost: BadBlock,
  isScrub: boolean,
): void {
  const { place: _, ...request } = failedReadRequest(pool, bookmarksByRun(pool), lost, isScrub);
  postEvent(ctx, host, pool, 'ereport.fs.zfs.data', { request });
}
