/** Validates a plan request, converts it to the planner's task and runs the planner. */

import { addRefusal, type MoveRefusal } from '../../../simulator/zfs/next-moves.ts';
import { planInSteps } from '../../../simulator/zfs/planner/plan.ts';
import { smallestDiskBytes } from '../../../simulator/zfs/planner/state.ts';
import type { PlanAnswer, PlanTask, PlanVdev } from '../../../simulator/zfs/planner/task.ts';
import { metaslabsOf } from '../../../simulator/zfs/space/metaslabs.ts';
import { wholeDiskBytes } from '../../../simulator/zfs/vdev/device.ts';
import { type SpecRefusal, sizeRefusal } from '../../../simulator/zfs/vdev/parse-vdev-spec.ts';
import type { Task } from '../../base/task.ts';
import { unassignedSlots } from '../pool-design/design.ts';
import { layoutOfKind } from '../pool-design/edit.ts';
import { topLevelsOf } from '../pool-design/problems.ts';
import { diskCount, disksAt, fromRows } from '../pool-design/rows.ts';
import { limits, type PlanRequest, startSetup } from './plan-request.ts';

export interface RowProblem {
  readonly side: 'start' | 'wanted';
  readonly row: number;
  readonly refusal: SpecRefusal | MoveRefusal;
}

export type PlannerView =
  /** The request is incomplete or invalid, so no search was run. */
  | { readonly kind: 'unclear'; readonly problems: readonly RowProblem[]; readonly isTooLarge: boolean }
  | { readonly kind: 'answer'; readonly answer: PlanAnswer };

/** The vdev's SIZE in `zpool list`. */
function rawBytes({ layout, ashift, disks }: PlanVdev): number {
  const memberBytes = wholeDiskBytes(smallestDiskBytes({ disks }));
  return metaslabsOf({ sectorBytes: 2 ** ashift, memberBytes, layout, disks: disks.length }).totalBytes;
}

export function taskOf(request: PlanRequest): PlanTask {
  const { version, ashift, used } = request;
  const setup = startSetup(request);
  const target = fromRows({ vdevs: request.wanted, free: [] });
  const start = topLevelsOf(setup).map(({ layout, disks }, id) => ({
    id,
    layout,
    ashift,
    disks: disksAt(setup, disks),
  }));
  return {
    pool: 'tank',
    version,
    start,
    free: disksAt(setup, unassignedSlots(setup)),
    wanted: topLevelsOf(target).map(({ layout, disks }) => ({
      layout,
      sizes: disks.map((place) => target.rack[place] ?? 0),
    })),
    usedBytes: (start.reduce((sum, vdev) => sum + rawBytes(vdev), 0) * used) / 100,
  };
}

function problemsOf({ version, start, wanted }: PlanRequest): readonly RowProblem[] {
  return (
    [
      ['start', start],
      ['wanted', wanted],
    ] as const
  ).flatMap(([side, rows]) =>
    rows.flatMap(({ kind, count }, row): readonly RowProblem[] => {
      const layout = layoutOfKind(kind, count);
      const refusal = sizeRefusal(layout, count) ?? addRefusal(layout, version);
      return refusal ? [{ side, row, refusal }] : [];
    }),
  );
}

/** Returns the planner's answer, or the problems that prevent the search. */
export function* plannerView(request: PlanRequest): Task<PlannerView> {
  const problems = problemsOf(request);
  const { start, free, wanted } = request;
  const isTooLarge = diskCount([...start, ...free]) > limits.disks || diskCount(wanted) > limits.disks;
  if (problems.length > 0 || isTooLarge || start.length === 0 || wanted.length === 0) {
    return { kind: 'unclear', problems, isTooLarge };
  }
  return { kind: 'answer', answer: yield* planInSteps(taskOf(request)) };
}
