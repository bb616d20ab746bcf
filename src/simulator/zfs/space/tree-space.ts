/** Space used by a dataset's head and snapshots, shared and unique. */

import { memoizeWeakly } from '../../kernel/memoize.ts';
import type { BlockRun, ObjectTree, StoredObject } from '../blocks/types.ts';
import type { Dataset, Snapshot } from '../dataset-types.ts';
import { lengthOf, subtractRanges } from './ranges.ts';
import { runsOf } from './used-space.ts';

export interface TreeSpace {
  /** The size charged to the dataset: all copies, scaled by the deflate ratio. */
  readonly chargedBytes: number;
  /** The size of one copy before compression. */
  readonly logicalBytes: number;
  /** The size of one copy after compression. `logicalBytes` divided by this is `compressratio`. */
  readonly physicalBytes: number;
}

const NOTHING: TreeSpace = { chargedBytes: 0, logicalBytes: 0, physicalBytes: 0 };

export function addSpace(a: TreeSpace, b: TreeSpace): TreeSpace {
  return {
    chargedBytes: a.chargedBytes + b.chargedBytes,
    logicalBytes: a.logicalBytes + b.logicalBytes,
    physicalBytes: a.physicalBytes + b.physicalBytes,
  };
}

function spaceOf(run: BlockRun, count: number): TreeSpace {
  return {
    chargedBytes: count * run.chargedBytes,
    logicalBytes: count * run.logicalBytes,
    physicalBytes: count * run.physicalBytes,
  };
}

function sum(runs: Iterable<BlockRun>): TreeSpace {
  let total = NOTHING;
  for (const run of runs) total = addSpace(total, spaceOf(run, run.count));
  return total;
}

/** Space that the tree references, including shared blocks. */
export const referencedSpace = memoizeWeakly((tree: ObjectTree): TreeSpace => sum(runsOf(tree)));

/** Do both runs hold the same block under the same id? */
function isSamePlace(a: BlockRun, b: BlockRun): boolean {
  if (a.birthTxg !== b.birthTxg) return false;
  const [one, other] = [a.dvas[0], b.dvas[0]];
  if (!one || !other) return !one && !other;
  return (
    one.vdev === other.vdev &&
    one.offset - a.first * one.allocatedBytes === other.offset - b.first * other.allocatedBytes
  );
}

/** Blocks of the run that none of the others holds in the same place. */
function blocksNotIn(run: BlockRun, others: readonly BlockRun[]): number {
  if (others.includes(run)) return 0;
  const shared = others
    .filter((other) => isSamePlace(run, other))
    .map(({ first, count }) => ({ from: first, to: first + count }))
    .sort((a, b) => a.from - b.from);
  return lengthOf(subtractRanges([{ from: run.first, to: run.first + run.count }], shared));
}

const objectsById = memoizeWeakly(
  (tree: ObjectTree): ReadonlyMap<number, StoredObject> =>
    new Map(Object.values(tree.objects).map((object) => [object.id, object])),
);

function* runsNotIn(tree: ObjectTree, other: ObjectTree): Generator<readonly [BlockRun, number]> {
  if (tree === other) return;
  if (tree.metadata !== other.metadata) {
    for (const run of tree.metadata) yield [run, blocksNotIn(run, other.metadata)];
  }
  const others = objectsById(other);
  for (const object of Object.values(tree.objects)) {
    const twin = others.get(object.id);
    if (twin === object) continue;
    for (const run of object.runs) yield [run, blocksNotIn(run, twin?.runs ?? [])];
    for (const run of object.metadata) yield [run, blocksNotIn(run, twin?.metadata ?? [])];
  }
}

/** Space of the tree's blocks that were born after `afterTxg` and are not in `next`. */
export function spaceNotIn(tree: ObjectTree, next: ObjectTree, afterTxg: number): TreeSpace {
  let total = NOTHING;
  for (const [run, count] of runsNotIn(tree, next)) {
    if (run.birthTxg > afterTxg && count > 0) total = addSpace(total, spaceOf(run, count));
  }
  return total;
}

/** Space of the tree's blocks that were born after `afterTxg`. */
export function spaceBornAfter(tree: ObjectTree, afterTxg: number): TreeSpace {
  let total = NOTHING;
  for (const run of runsOf(tree)) {
    if (run.birthTxg > afterTxg) total = addSpace(total, spaceOf(run, run.count));
  }
  return total;
}

/** Bytes freed by destroying only this snapshot: USED in `zfs list -t snapshot`. */
export function snapshotUsed({ snapshots, head }: Dataset, snapshot: Snapshot): number {
  const at = snapshots.indexOf(snapshot);
  const previousTxg = snapshots[at - 1]?.createTxg ?? 0;
  return spaceNotIn(snapshot.tree, snapshots[at + 1]?.tree ?? head, previousTxg).chargedBytes;
}

/**
 * Space held only by snapshots (`usedbysnapshots`). Each block is counted once, for the last snapshot that references
 * it.
 */
export function spaceOfSnapshots({ snapshots, head }: Dataset, originTxg: number): TreeSpace {
  return snapshots.reduce(
    (total, { tree }, at) => addSpace(total, spaceNotIn(tree, snapshots[at + 1]?.tree ?? head, originTxg)),
    NOTHING,
  );
}
