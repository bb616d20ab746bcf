/**
 * The ZFS sandbox setup for the planner's terminal link: the current pool and its free disks. The reader runs the
 * plan.
 */

import { type Journey, startSetup } from '../../../../course/models/pool-planner/journey.ts';
import { taskOf } from '../../../../course/models/pool-planner/model.ts';
import type { BenchStart } from '../../../workbench/scene/bench-link.ts';
import { poolLines } from '../../../workbench/terminal/pool-lines.ts';

export function journeyStart(journey: Journey): BenchStart {
  const { pool, version, start } = taskOf(journey);
  const disks = startSetup(journey).rack;
  const vdevs = start.map((vdev) => ({ ...vdev, purpose: 'data' as const }));
  return { bench: { version, disks }, lines: poolLines(pool, vdevs) };
}
