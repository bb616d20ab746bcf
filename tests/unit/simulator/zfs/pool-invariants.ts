/** Checks the invariants of a pool. Each check returns its violations as sentences. */
import { allReachableRuns } from '#simulator/zfs/blocks/owners.ts';
import type { BlockRun, Dva } from '#simulator/zfs/blocks/types.ts';
import { datasetSpace } from '#simulator/zfs/space/dataset-space.ts';
import { livePoolSpace, poolRawSpace, topLevelSpace } from '#simulator/zfs/space/space.ts';
import { usedSpace } from '#simulator/zfs/space/used-space.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { placedVdevs } from '#simulator/zfs/vdev/find.ts';
import { isTopLevel, liveTopLevels, poolLeaves } from '#simulator/zfs/vdev/tree.ts';

function spaceViolations(pool: Pool): string[] {
  const violations: string[] = [];
  const tops = liveTopLevels(pool).map((top) => topLevelSpace(pool, top));
  const whole = poolRawSpace(pool);
  if (whole.allocatedBytes + whole.freeBytes !== whole.sizeBytes)
    violations.push('used and free are not the size');
  const allocated = tops.reduce((sum, { allocatedBytes }) => sum + allocatedBytes, 0);
  if (allocated !== whole.allocatedBytes) violations.push('vdevs do not add up to the pool');
  for (const { allocatedBytes, freeBytes, sizeBytes } of tops) {
    if (allocatedBytes < 0 || freeBytes < 0) violations.push('a vdev has less than nothing');
    if (allocatedBytes + freeBytes !== sizeBytes) violations.push('a vdev does not add up');
  }
  const { used, available, usedByDataset, usedBySnapshots, usedByChildren, usedByRefreservation } =
    datasetSpace(pool, pool.name);
  const { usableBytes } = livePoolSpace(pool);
  if (used <= usableBytes && used + available !== usableBytes)
    violations.push('used and available do not add up');
  if (usedByDataset + usedBySnapshots + usedByChildren + usedByRefreservation !== used)
    violations.push('the parts of used do not add up');
  return violations;
}

interface Extent {
  readonly run: BlockRun;
  readonly dva: Dva;
  readonly end: number;
}

/** Two block runs may overlap only where they refer to the same blocks. */
function overlapViolations(pool: Pool): string[] {
  const byVdev = new Map<number, Extent[]>();
  for (const run of allReachableRuns(pool))
    for (const dva of run.dvas) {
      const end = dva.offset + run.count * dva.allocatedBytes;
      byVdev.set(dva.vdev, [...(byVdev.get(dva.vdev) ?? []), { run, dva, end }]);
    }
  return [...byVdev].flatMap(([vdev, places]) => {
    const sorted = places.sort((a, b) => a.dva.offset - b.dva.offset);
    return sorted.slice(1).flatMap((place, index) => {
      const before = sorted[index];
      if (!before || before.end <= place.dva.offset) return [];
      const isSame =
        before.run.birthTxg === place.run.birthTxg &&
        before.dva.allocatedBytes === place.dva.allocatedBytes &&
        (place.dva.offset - before.dva.offset) % place.dva.allocatedBytes === 0;
      return isSame ? [] : [`two blocks in one place of vdev ${vdev}`];
    });
  });
}

function boundsViolations(pool: Pool): string[] {
  const tops = new Map(pool.topLevels.map((place) => [place.id, place]));
  return [...usedSpace(pool)].flatMap(([vdev, ranges]) => {
    const top = tops.get(vdev);
    if (!top || !isTopLevel(top)) return [`something lies on vdev ${vdev}, which is not there`];
    const end = top.metaslabs * 2 ** top.metaslabShift;
    return ranges.some(({ from, to }) => from < 0 || to > end) ? [`vdev ${vdev} is used beyond its end`] : [];
  });
}

function txgViolations(pool: Pool): string[] {
  const violations: string[] = [];
  for (const run of allReachableRuns(pool))
    if (run.birthTxg > pool.txg) violations.push('a block from the future');
  for (const [name, { snapshots }] of Object.entries(pool.content.datasets)) {
    const txgs = snapshots.map(({ createTxg }) => createTxg);
    if (txgs.some((txg, index) => txg < (txgs[index - 1] ?? 0)))
      violations.push(`snapshots of ${name} in disorder`);
    if (new Set(snapshots.map(({ name: short }) => short)).size < snapshots.length)
      violations.push(`two snapshots of ${name} with one name`);
  }
  for (const { missingTxgs } of poolLeaves(pool)) {
    if (missingTxgs.some(({ from, to }) => from >= to))
      violations.push('an empty stretch in a dirty time log');
    if (missingTxgs.some(({ to }) => to > pool.txg + 1)) violations.push('a dirty time log beyond today');
  }
  return violations;
}

function treeViolations(pool: Pool): string[] {
  const violations: string[] = [];
  const guids = [...placedVdevs(pool)].map(({ vdev }) => vdev.guid);
  if (new Set(guids).size < guids.length) violations.push('two vdevs with one guid');
  for (const { vdev } of placedVdevs(pool)) {
    if (vdev.type !== 'leaf' && vdev.children.length < 2) violations.push(`a ${vdev.type} of one`);
  }
  const paths = poolLeaves(pool)
    .filter(({ isNotPresent }) => !isNotPresent)
    .map(({ path }) => path);
  if (new Set(paths).size < paths.length) violations.push('one device in two places');
  return violations;
}

/** Returns all invariant violations of a pool, or an empty list if it is consistent. */
export function poolViolations(pool: Pool): readonly string[] {
  return [
    ...spaceViolations(pool),
    ...overlapViolations(pool),
    ...boundsViolations(pool),
    ...txgViolations(pool),
    ...treeViolations(pool),
  ];
}
