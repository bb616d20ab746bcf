/**
 * The ZFS sandbox setup for the pool planner's terminal link: the current pool and its free disks. The planned
 * commands are left for the reader to run.
 */

import { purposeOf } from '../../../../course/models/pool-design/purpose.ts';
import { taskOf } from '../../../../course/models/pool-planner/model.ts';
import { type PlanRequest, startSetup } from '../../../../course/models/pool-planner/plan-request.ts';
import type { ZfsSandboxStart } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { poolSetupCommands } from '../../../workbench/terminal/pool-commands.ts';

export function plannerSandboxStart(request: PlanRequest): ZfsSandboxStart {
  const { pool, version, start } = taskOf(request);
  const disks = startSetup(request).rack;
  const vdevs = start.map((vdev) => ({ ...vdev, purpose: purposeOf(vdev) }));
  return { bench: { version, disks }, lines: poolSetupCommands(pool, vdevs) };
}
