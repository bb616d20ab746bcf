/** The disks of a designed pool, filled for the drawing. */
import {
  blockName,
  type FilledDisk,
  fillDisks,
  type Scale,
  sampleBlocks,
} from '../../../../course/models/pool-design/blocks.ts';
import { topLevelsOf } from '../../../../course/models/pool-design/problems.ts';
import { disksAt } from '../../../../course/models/pool-design/rows.ts';
import type { PoolSetup } from '../../../../course/models/pool-design/setup.ts';
import { sizeRefusal } from '../../../../simulator/zfs/vdev/parse-vdev-spec.ts';

/**
 * One list for each of the setup's vdevs. Each disk of a stripe has its own blocks, and an impossible vdev has none.
 * With `firstNewBlock`, each vdev has one future block instead, lettered from that index.
 */
export function drawnDisks(
  setup: Omit<PoolSetup, 'ashift'>,
  scale: Scale,
  firstNewBlock?: number,
): FilledDisk[][] {
  const vdevs = topLevelsOf(setup).map(({ layout, disks }) => ({ layout, disks: disksAt(setup, disks) }));
  const blocks = sampleBlocks(vdevs, setup.used / 100, scale);
  const filled = vdevs.flatMap((vdev, at) => {
    const own = sizeRefusal(vdev.layout, vdev.disks.length) ? [] : (blocks[at] ?? []);
    return fillDisks(
      vdev,
      firstNewBlock === undefined
        ? own
        : own.slice(0, 1).map((block) => ({ ...block, name: blockName(firstNewBlock + at), isNew: true })),
    );
  });
  return setup.vdevs.map(({ disks }) => filled.splice(0, disks.length));
}
