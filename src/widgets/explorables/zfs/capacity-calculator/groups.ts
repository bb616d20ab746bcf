/** Converts a pool design into the disk groups of the pool drawing. Each group is named after its vdev's index. */

import { poolState, vdevState } from '#course/models/capacity-calculator/failure.ts';
import type { Scale } from '#course/models/pool-setup/blocks.ts';
import { blockBytes, type Design } from '#course/models/pool-setup/design.ts';
import { problemsOf } from '#course/models/pool-setup/problems.ts';
import { isAuxiliary, isEssential, purposeProperty } from '#course/models/pool-setup/purpose.ts';
import { diskName } from '#simulator/hardware/disk-name.ts';
import { compressedBytes } from '#simulator/zfs/blocks/compression.ts';
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import type { Lang } from '../../../authoring.ts';
import type { DrawnGroup } from '../pool-drawing/parts.ts';
import { drawnDisks } from '../pool-setup/drawn-disks.ts';
import { toleratesText, vdevName } from './labels.ts';
import { capacityTexts } from './texts.ts';

export const TONES = { healthy: 'healthy', degraded: 'degraded', lost: 'failed' } as const;

interface Conditions {
  /** The pool's usage in percent. */
  readonly used: number;
  readonly scale: Scale;
  /** The slots of the failed disks. */
  readonly failed?: readonly number[];
}

export function designGroups(
  lang: Lang,
  design: Design,
  { used, scale, failed = [] }: Conditions,
): DrawnGroup[] {
  const { impossible } = problemsOf(design);
  const sectorBytes = 2 ** design.ashift;
  const blockSize = {
    sectorBytes,
    blockBytes: compressedBytes(blockBytes(design), design.ratio, sectorBytes),
  };
  const drawn = drawnDisks({ ...design, used, blockSize }, scale);
  const isPoolLost = poolState(design, failed) === 'lost';
  const failedNames = failed.map(diskName);
  return design.vdevs.map((vdev, at): DrawnGroup => {
    const isImpossible = impossible.some((problem) => problem.vdev === at);
    const state = vdevState(vdev, failed);
    const remaining =
      toleratedFailures(vdev.layout, vdev.disks.length) -
      vdev.disks.filter((slot) => failed.includes(slot)).length;
    const tolerance = isPoolLost ? undefined : toleratesText(lang, remaining);
    const note = state === 'lost' ? capacityTexts(lang)('vdevLost') : tolerance;
    return {
      name: String(at),
      kind: 'vdev',
      title: vdevName(lang, design, at),
      ...purposeProperty(vdev),
      note: isEssential(vdev) && !isImpossible ? note : undefined,
      tone: isImpossible ? 'failed' : state === 'healthy' || isAuxiliary(vdev) ? undefined : TONES[state],
      disks: (drawn[at] ?? []).map((disk) =>
        failedNames.includes(disk.name) ? { ...disk, state: 'failed' } : disk,
      ),
    };
  });
}
