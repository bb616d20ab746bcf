/** A pool's allocated space: the union of all blocks that a head, a snapshot or the checkpoint references. */

import { memoizeWeakly } from '../../kernel/memoize.ts';
import type { BlockRun, ObjectTree } from '../blocks/types.ts';
import type { Pool, PoolContent } from '../types.ts';
import type { Range } from '../vdev/types.ts';
import { normaliseRanges, type Ranges, uniteRanges } from './ranges.ts';

/** The heads and snapshots of a pool, each tree once. */
export function treesOf(content: PoolContent): ReadonlySet<ObjectTree> {
  const trees = new Set<ObjectTree>();
  for (const dataset of Object.values(content.datasets)) {
    trees.add(dataset.head);
    for (const { tree } of dataset.snapshots) trees.add(tree);
    if (dataset.resume?.tree) trees.add(dataset.resume.tree);
  }
  return trees;
}

/** Every run a tree references: data, indirect blocks and the dataset's own tables. */
export function runsOf(tree: ObjectTree): readonly BlockRun[] {
  const runs = [...tree.metadata];
  for (const object of Object.values(tree.objects)) {
    for (const run of object.runs) runs.push(run);
    for (const run of object.metadata) runs.push(run);
  }
  return runs;
}

function reachableRuns(content: PoolContent): ReadonlySet<BlockRun> {
  const runs = new Set<BlockRun>(content.tables);
  for (const tree of treesOf(content)) for (const run of runsOf(tree)) runs.add(run);
  return runs;
}

type UsedSpace = ReadonlyMap<number, Ranges>;

/** `PoolContent` is immutable, so results can be cached by identity. */
const contentSpace = memoizeWeakly((content: PoolContent): UsedSpace => {
  const ranges = new Map<number, Range[]>();
  for (const { dvas, count } of reachableRuns(content)) {
    for (const { vdev, offset, allocatedBytes } of dvas) {
      const range = { from: offset, to: offset + count * allocatedBytes };
      if (!ranges.get(vdev)?.push(range)) ranges.set(vdev, [range]);
    }
  }
  return new Map([...ranges].map(([vdev, list]) => [vdev, normaliseRanges(list)]));
});

/**
 * Raw byte ranges in use, by top-level vdev. What was freed since the last transaction group on disk still counts:
 * a power failure would bring it back.
 */
export function usedSpace(pool: Pick<Pool, 'content' | 'onDisk' | 'checkpoint'>): UsedSpace {
  const others = [pool.onDisk, pool.checkpoint?.content].filter((content) => content !== undefined);
  const used = new Map(contentSpace(pool.content));
  for (const content of others) {
    if (content === pool.content) continue;
    for (const [vdev, ranges] of contentSpace(content)) {
      used.set(vdev, uniteRanges(used.get(vdev) ?? [], ranges));
    }
  }
  return used;
}
