/** Lists a pool's blocks and maps lost ones to their files and volumes. */

import { lengthOf, normaliseRanges, type Ranges, subtractRanges, uniteRanges } from '../space/ranges.ts';
import { runsOf, treesOf } from '../space/used-space.ts';
import type { DamagedBlock, Pool } from '../types.ts';
import type { BlockRun, ObjectTree } from './types.ts';

/** The byte range of a run's first copy. */
function firstCopyRange({ dvas, count }: BlockRun): Ranges {
  const [dva] = dvas;
  return dva ? [{ from: dva.offset, to: dva.offset + count * dva.allocatedBytes }] : [];
}

/** Returns the clones whose blocks no other run covers. A scan reads each block once, for its first owner. */
function uncoveredClones(clones: Iterable<BlockRun>, others: Iterable<BlockRun>): BlockRun[] {
  const places = Map.groupBy(others, ({ dvas }) => dvas[0]?.vdev);
  const taken = new Map(
    [...places].map(([vdev, runs]) => [vdev, normaliseRanges(runs.flatMap(firstCopyRange))]),
  );
  return [...clones].filter((run) => {
    const vdev = run.dvas[0]?.vdev;
    const before = taken.get(vdev) ?? [];
    taken.set(vdev, uniteRanges(before, firstCopyRange(run)));
    return subtractRanges(firstCopyRange(run), before).length > 0;
  });
}

/** Whether the run refers to blocks that were written earlier, through cloning or deduplication. */
function isLaterReference({ shared, writtenTxg }: BlockRun): boolean {
  return shared === 'clone' || writtenTxg !== undefined;
}

/** Everything on disk, each run once: data and metadata of heads and snapshots, and the pool's own tables. */
export function allReachableRuns(pool: Pool): ReadonlySet<BlockRun> {
  const content = pool.onDisk ?? pool.content;
  const runs = new Set<BlockRun>(content.tables);
  const clones = new Set<BlockRun>();
  for (const tree of treesOf(content))
    for (const run of runsOf(tree)) (isLaterReference(run) ? clones : runs).add(run);
  if (clones.size > 0) for (const run of uncoveredClones(clones, runs)) runs.add(run);
  return runs;
}

interface LostBlocks {
  readonly run: BlockRun;
  /** The lost blocks, numbered from the start of the run. */
  readonly blocks: Ranges;
}

function* treesWithGuid(pool: Pool): Generator<readonly [string, ObjectTree]> {
  for (const { guid, head, snapshots } of Object.values(pool.content.datasets)) {
    yield [guid, head];
    for (const { tree } of snapshots) yield [guid, tree];
  }
}

function blocksOf(lost: LostBlocks, datasetGuid: string, objectId: number): DamagedBlock[] {
  const { first, birthTxg } = lost.run;
  return lost.blocks.flatMap(({ from, to }) =>
    Array.from({ length: to - from }, (_, i) => ({
      datasetGuid,
      objectId,
      block: first + from + i,
      birthTxg,
    })),
  );
}

/** Converts lost blocks to error log entries and counts them. */
export function toErrorLogEntries(
  pool: Pool,
  lost: readonly LostBlocks[],
): { readonly blocks: readonly DamagedBlock[]; readonly count: number } {
  const byRun = new Map(lost.map((entry) => [entry.run, entry]));
  const blocks: DamagedBlock[] = [];
  const seen = new Set<string>();
  for (const [guid, tree] of treesWithGuid(pool)) {
    for (const object of Object.values(tree.objects)) {
      for (const run of object.runs) {
        const entry = byRun.get(run);
        const key = `${guid} ${object.id} ${run.first} ${run.birthTxg}`;
        if (!entry || seen.has(key)) continue;
        seen.add(key);
        // No spread: a run may have more blocks than the limit on call arguments.
        for (const block of blocksOf(entry, guid, object.id)) blocks.push(block);
      }
    }
  }
  return { blocks, count: lost.reduce((sum, entry) => sum + lengthOf(entry.blocks), 0) };
}
