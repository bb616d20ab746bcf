/** The ZFS sandbox setup for the removal check's terminal link. */

import type { RemoveCase } from '../../../../course/models/remove-check/case.ts';
import { poolName } from '../../../../course/models/remove-check/sample-pool.ts';
import { caseVdevs } from '../../../../course/models/remove-check/vdevs.ts';
import type { ZfsSandboxStart } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { poolSetupCommands } from '../../../workbench/terminal/pool-commands.ts';

/**
 * Returns the disks and the commands that create the pool. The pool's data is not reproduced. Of the conditions that
 * can block a removal (`trouble`), only a checkpoint is.
 */
export function removalSandboxStart(removeCase: RemoveCase): ZfsSandboxStart {
  const { version, trouble } = removeCase;
  const vdevs = caseVdevs(removeCase);
  const rack: number[] = [];
  for (const { place, sizeBytes } of vdevs.flatMap((vdev) => vdev.disks)) rack[place] = sizeBytes;
  const disks = Array.from(rack, (bytes = 0) => bytes);
  const checkpoint = trouble === 'checkpoint' ? [`zpool checkpoint ${poolName}`] : [];
  return { bench: { version, disks }, lines: [...poolSetupCommands(poolName, vdevs), ...checkpoint] };
}
