/** Places a pool's sample blocks at the start, and redistributes them after moves. */

import { vdevBytes } from '../../../simulator/zfs/planner/space.ts';
import { type PlanState, smallestDiskBytes } from '../../../simulator/zfs/planner/state.ts';
import type { PlanDisk, PlanVdev } from '../../../simulator/zfs/planner/task.ts';
import {
  type Block,
  blockName,
  dataSectorsOf,
  type FilledDisk,
  fillDisks,
  type Scale,
  sampleBlocks,
  scaleOf,
} from '../pool-design/blocks.ts';
import { isAuxiliary, isData } from '../pool-design/purpose.ts';
import { allDisks, emptyVdev, isWidened, type Pool, type PoolVdev } from './pool.ts';

const ROWS = 8;

export const poolScale = (pool: Pick<PlanState, 'vdevs' | 'free'>): Scale => scaleOf(allDisks(pool), ROWS);

/** Creates a pool whose data vdevs, which must come first, are filled to the same share with sample blocks. */
export function createPool(vdevs: readonly PlanVdev[], free: readonly PlanDisk[], usedBytes: number): Pool {
  const empty = vdevs.map(emptyVdev);
  const share = usedBytes / empty.filter(isData).reduce((sum, vdev) => sum + vdevBytes(vdev), 0);
  const blocks = sampleBlocks(vdevs.filter(isData), share, poolScale({ vdevs, free }));
  return {
    vdevs: empty.map((vdev, at) => ({
      ...vdev,
      initialBytes: isData(vdev) ? share * vdevBytes(vdev) : 0,
      blocks: blocks[at] ?? [],
    })),
    free,
    nextId: vdevs.filter((vdev) => !isAuxiliary(vdev)).length,
  };
}

/** Distributes the blocks of a removed vdev, each to the emptiest remaining data vdev. */
export function spreadBlocks(vdevs: readonly PoolVdev[], blocks: readonly Block[]): PoolVdev[] {
  const filled = vdevs.map((vdev) => ({ ...vdev, blocks: [...vdev.blocks] }));
  const fillOf = (vdev: PoolVdev): number => (vdev.blocks.length + 1) / smallestDiskBytes(vdev);
  for (const block of blocks)
    filled
      .filter(isData)
      .reduce((emptiest, next) => (fillOf(next) < fillOf(emptiest) ? next : emptiest))
      .blocks.push(block);
  return filled;
}

/** The disks of each vdev. An empty data vdev and a widened RAIDZ also show one block that is yet to be written. */
export function contentsOf({ vdevs }: Pool): FilledDisk[][] {
  let count = vdevs.reduce((sum, { blocks }) => sum + blocks.length, 0);
  return vdevs.map((vdev) => {
    if (!isData(vdev) || (vdev.blocks.length > 0 && !isWidened(vdev))) return fillDisks(vdev, vdev.blocks);
    const next: Block = { name: blockName(count++), dataSectors: dataSectorsOf(vdev), isNew: true };
    return fillDisks(vdev, [...vdev.blocks, next]);
  });
}
