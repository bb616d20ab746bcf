/** Places a pool's sample blocks at the start, and redistributes them after moves. */

import { usedDiskBytes, vdevBytes } from '#simulator/zfs/planner/space.ts';
import { diskSizes, smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import type { PlanDisk, PlanVdev } from '#simulator/zfs/planner/task.ts';
import { type Block, type FilledDisk, fillDisks, type Scale, sampleBlocks } from '../pool-setup/blocks.ts';
import { isAuxiliary, isData } from '../pool-setup/purpose.ts';
import { emptyVdev, type Pool, type PoolVdev } from './pool.ts';

/** The smallest data disk holds four rows of sectors, unless the largest would then hold more than eight. */
function scaleFor(data: readonly PlanVdev[]): Scale {
  const sizes = data.flatMap(({ disks }) => diskSizes(disks));
  return { largestBytes: Math.max(Math.min(...sizes), Math.max(...sizes) / 2), rows: 4 };
}

const usedPartsOf = (vdev: PlanVdev): PlanDisk[] =>
  vdev.disks.map((disk) => ({ ...disk, sizeBytes: usedDiskBytes(vdev) }));

/** Creates a pool whose data vdevs, which must come first, are filled to the same share with sample blocks. */
export function createPool(vdevs: readonly PlanVdev[], free: readonly PlanDisk[], usedBytes: number): Pool {
  const empty = vdevs.map(emptyVdev);
  const share = usedBytes / empty.filter(isData).reduce((sum, vdev) => sum + vdevBytes(vdev), 0);
  const scale = scaleFor(vdevs.filter(isData));
  const used = vdevs.filter(isData).map((vdev) => ({ ...vdev, disks: usedPartsOf(vdev) }));
  const blocks = sampleBlocks(used, share, scale);
  return {
    vdevs: empty.map((vdev, at) => ({
      ...vdev,
      initialBytes: isData(vdev) ? share * vdevBytes(vdev) : 0,
      blocks: blocks[at] ?? [],
    })),
    free,
    scale,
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

/** The disks of each vdev, with their sectors. */
export const contentsOf = ({ vdevs }: Pool): FilledDisk[][] =>
  vdevs.map((vdev) =>
    fillDisks(vdev, vdev.blocks).map((disk) => ({ ...disk, usableBytes: usedDiskBytes(vdev) })),
  );
