/** Fills the disks of a pool setup with sample blocks for the pool drawing. */
import {
  type BlockSize,
  type FilledDisk,
  fillDisks,
  type Scale,
  sampleBlocks,
} from '#course/models/pool-setup/blocks.ts';
import { topLevelsOf } from '#course/models/pool-setup/design.ts';
import { isData } from '#course/models/pool-setup/purpose.ts';
import { disksAt } from '#course/models/pool-setup/rows.ts';
import type { PoolSetup } from '#course/models/pool-setup/setup.ts';
import { sizeRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';

/**
 * Returns the filled disks of each vdev. Each disk of a stripe gets its own blocks, and a vdev that cannot be created
 * or is not a data vdev gets none.
 */
export function drawnDisks(
  setup: Omit<PoolSetup, 'ashift'> & { readonly blockSize?: BlockSize },
  scale: Scale,
): FilledDisk[][] {
  const vdevs = topLevelsOf(setup).map((vdev) => ({ ...vdev, disks: disksAt(setup, vdev.disks) }));
  const data = vdevs.filter(isData);
  const blocks = sampleBlocks(data, setup.used / 100, scale, setup.blockSize);
  const filled = vdevs.flatMap((vdev) => {
    const at = data.indexOf(vdev);
    const vdevBlocks = sizeRefusal(vdev.layout, vdev.disks.length) ? [] : (blocks[at] ?? []);
    return fillDisks(vdev, vdevBlocks);
  });
  return setup.vdevs.map(({ disks }) => filled.splice(0, disks.length));
}
