/** Completes a resilver: restores missing data on the leaves and logs unrecoverable blocks. */
import { allReachableRuns, toErrorLogEntries } from './blocks/owners.ts';
import { isReadable, lostBlocks, stripeWidthOf } from './blocks/readable.ts';
import { type BlockRun, physicalBirthTxg } from './blocks/types.ts';
import { logErrors } from './error-log.ts';
import { contains, lengthOf, subtractRanges } from './space/ranges.ts';
import type { Pool, Scan } from './types.ts';
import { changeLeaves, leavesOf, liveTopLevels } from './vdev/tree.ts';
import type { LeafVdev } from './vdev/types.ts';

function lacks(leaf: LeafVdev, run: BlockRun): boolean {
  return isReadable(leaf) && !leaf.isDeferred && contains(leaf.missingTxgs, physicalBirthTxg(run));
}

/** Bytes that have to be written to leaves that lack them: of the whole pool, or of one top-level vdev. */
export function missingBytes(pool: Pool, topLevel?: number): number {
  const tops = new Map(liveTopLevels(pool).map((top) => [top.id, top]));
  let bytes = 0;
  for (const run of allReachableRuns(pool)) {
    for (const { vdev, allocatedBytes } of run.dvas) {
      const top = tops.get(vdev);
      if (!top || (topLevel !== undefined && topLevel !== vdev)) continue;
      const lacking = leavesOf(top.vdev).filter((leaf) => lacks(leaf, run)).length;
      bytes += (lacking * run.count * allocatedBytes) / stripeWidthOf(top.vdev);
    }
  }
  return Math.ceil(bytes);
}

/** Marks transaction groups up to `upToTxg` as present on a readable leaf whose resilver is not deferred. */
function withResilveredTxgs(leaf: LeafVdev, upToTxg: number): LeafVdev {
  if (!isReadable(leaf) || leaf.isDeferred || leaf.missingTxgs.length === 0) return leaf;
  return { ...leaf, missingTxgs: subtractRanges(leaf.missingTxgs, [{ from: 0, to: upToTxg + 1 }]) };
}

/** Marks transaction groups up to `upToTxg` as present on the given leaves. */
export function markLeavesResilvered(pool: Pool, upToTxg: number, guids: ReadonlySet<string>): void {
  changeLeaves(pool, (leaf) => (guids.has(leaf.guid) ? withResilveredTxgs(leaf, upToTxg) : leaf));
}

export function finishResilver(pool: Pool, scan: Scan): void {
  const lost = [...allReachableRuns(pool)]
    .map((run) => ({ run, blocks: lostBlocks(pool, run) }))
    .filter(({ blocks }) => blocks.length > 0);
  const owners = toErrorLogEntries(pool, lost);
  const repairedBytes = missingBytes(pool);
  logErrors(pool, owners.blocks);
  changeLeaves(pool, (leaf) => withResilveredTxgs(leaf, scan.upToTxg));
  pool.scan = { ...scan, repairedBytes, errors: lost.reduce((sum, { blocks }) => sum + lengthOf(blocks), 0) };
}
