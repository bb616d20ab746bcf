/** Checks of damaged data, error counters and scrubs. */
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { allReachableRuns } from '#simulator/zfs/blocks/owners.ts';
import { verifyRuns } from '#simulator/zfs/blocks/verify.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { pathName } from '#simulator/zfs/vdev/names.ts';
import { poolLeaves } from '#simulator/zfs/vdev/tree.ts';
import type { World } from '../exercise.ts';
import { damagedNames } from '../facts/datasets.ts';
import { errorCounts } from '../facts/pools.ts';
import { defineCheck } from './define.ts';

/**
 * Whether a disk of the pool has corrupt blocks that are in use. Damage in free space is ignored, because no scrub
 * would find it.
 */
function hasCorruptBlocks(world: World, node: string, name: string, disk: string): boolean {
  const pool = poolByName(world, node, name);
  const leaf = pool && poolLeaves(pool).find((one) => pathName(one) === disk);
  if (!pool || !leaf?.damaged.length) return false;
  return verifyRuns(pool, allReachableRuns(pool)).leaves.has(leaf.guid);
}

function finishedScrub(world: World, node: string, pool: string) {
  const scan = poolByName(world, node, pool)?.scan;
  return scan?.function === 'scrub' && scan.state === 'finished' ? scan : undefined;
}

export const INTEGRITY_CHECKS = {
  'disk-corrupt': defineCheck({
    parameters: { node: 'host', pool: 'text', disk: 'text' },
    holds: (world, { node, pool, disk }) => hasCorruptBlocks(world, node, pool, disk),
    evidence: [],
    part: 'disk',
  }),
  'error-counted': defineCheck({
    parameters: { node: 'host', pool: 'text', column: 'text?' },
    holds: (world, { node, pool, column }) => {
      const { read, write, checksum } = errorCounts(world, node, pool);
      return Object.entries({ READ: read, WRITE: write, CKSUM: checksum }).some(
        ([name, count]) => count > 0 && name === (column ?? name),
      );
    },
    evidence: ['zpool status'],
    part: 'pool',
  }),
  'file-damaged': defineCheck({
    parameters: { node: 'host', pool: 'text', file: 'text?' },
    holds: (world, { node, pool, file }) =>
      damagedNames(world, node, pool).some((path) => path === (file ?? path)),
    evidence: ['zpool status -v'],
    part: 'pool',
  }),
  'scrub-finished': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) => finishedScrub(world, node, pool) !== undefined,
    evidence: ['zpool status'],
    part: 'pool',
    isLocal: true,
  }),
  'scrub-clean': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) => finishedScrub(world, node, pool)?.errors === 0,
    evidence: ['zpool status'],
    part: 'pool',
    isLocal: true,
  }),
  'scrub-repaired': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) =>
      world.events.some(
        (event) =>
          isEventOfType(event, 'zfs.scan-finished') &&
          event.host === node &&
          event.data.pool === pool &&
          event.data.function === 'scrub' &&
          event.data.repairedBytes > 0,
      ),
    evidence: ['zpool status'],
    part: 'pool',
  }),
};
