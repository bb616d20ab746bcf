/** The terminal that begins with the pool of the case. */

import type { RemoveCase } from '../../../../course/models/remove-check/case.ts';
import { poolName } from '../../../../course/models/remove-check/sample-pool.ts';
import { caseVdevs } from '../../../../course/models/remove-check/vdevs.ts';
import type { BenchStart } from '../../../workbench/scene/bench-link.ts';
import { poolLines } from '../../../workbench/terminal/pool-lines.ts';

/** Disks and commands. What lies in the pool and what troubles it stay behind, except for the checkpoint. */
export function removeStart(removeCase: RemoveCase): BenchStart {
  const { version, trouble } = removeCase;
  const vdevs = caseVdevs(removeCase);
  const rack: number[] = [];
  for (const { place, sizeBytes } of vdevs.flatMap((vdev) => vdev.disks)) rack[place] = sizeBytes;
  const disks = Array.from(rack, (bytes = 0) => bytes);
  const checkpoint = trouble === 'checkpoint' ? [`zpool checkpoint ${poolName}`] : [];
  return { bench: { version, disks }, lines: [...poolLines(poolName, vdevs), ...checkpoint] };
}
