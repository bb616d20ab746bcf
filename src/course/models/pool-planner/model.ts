/** Validates a plan request, converts it to the planner's task and runs the planner. */

import { featuresOf } from '../../../simulator/zfs/features.ts';
import { addRefusal, type MoveRefusal } from '../../../simulator/zfs/next-moves.ts';
import { planInSteps } from '../../../simulator/zfs/planner/plan.ts';
import { listedBytes, newVdev } from '../../../simulator/zfs/planner/space.ts';
import type { PlanAnswer, PlanTask } from '../../../simulator/zfs/planner/task.ts';
import { type SpecRefusal, sizeRefusal } from '../../../simulator/zfs/vdev/parse-vdev-spec.ts';
import type { Task } from '../../base/task.ts';
import { unassignedSlots } from '../pool-design/design.ts';
import { topLevelsOf } from '../pool-design/problems.ts';
import { byPurpose, isData, purposeProperty } from '../pool-design/purpose.ts';
import { diskCount, disksAt, fromRows, layoutOfRow } from '../pool-design/rows.ts';
import { limits, type PlanRequest, startSetup } from './plan-request.ts';

/** Why a request cannot be planned. */
export type RequestProblem =
  | SpecRefusal
  | MoveRefusal
  | { readonly rule: 'request.too-large' }
  | { readonly rule: 'request.no-data' }
  | { readonly rule: 'request.no-special' };

export interface AnswerView {
  readonly kind: 'answer';
  readonly task: PlanTask;
  readonly answer: PlanAnswer;
}

export type PlannerView = { readonly kind: 'unclear'; readonly problem: RequestProblem } | AnswerView;

export function taskOf(request: PlanRequest): PlanTask {
  const { version, ashift, used } = request;
  const setup = startSetup(request);
  const target = fromRows({ vdevs: request.wanted, free: [] });
  const start = topLevelsOf(setup)
    .toSorted(byPurpose)
    .map((vdev, id) => ({ ...vdev, id, ashift, disks: disksAt(setup, vdev.disks) }));
  return {
    pool: 'tank',
    version,
    start,
    free: disksAt(setup, unassignedSlots(setup)),
    wanted: topLevelsOf(target).map((vdev) => ({
      ...purposeProperty(vdev),
      layout: vdev.layout,
      sizes: vdev.disks.map((place) => target.rack[place] ?? 0),
    })),
    usedBytes: Math.round((listedBytes(start.map(newVdev)) * used) / 100),
  };
}

function problemOf({ version, start, free, wanted }: PlanRequest): RequestProblem | undefined {
  if (Math.max(diskCount([...start, ...free]), diskCount(wanted)) > limits.disks)
    return { rule: 'request.too-large' };
  const rows = [...start, ...wanted];
  const hasClasses = featuresOf(version).some(({ name }) => name === 'allocation_classes');
  if (!hasClasses && rows.some(({ purpose }) => purpose === 'special')) return { rule: 'request.no-special' };
  const problem = rows
    .map((row) => sizeRefusal(layoutOfRow(row), row.count) ?? addRefusal(layoutOfRow(row), version))
    .find((refusal) => refusal !== undefined);
  return problem ?? (start.some(isData) && wanted.some(isData) ? undefined : { rule: 'request.no-data' });
}

/** Returns the planner's answer, or the problem that prevents the search. */
export function* plannerView(request: PlanRequest): Task<PlannerView> {
  const problem = problemOf(request);
  if (problem) return { kind: 'unclear', problem };
  const task = taskOf(request);
  return { kind: 'answer', task, answer: yield* planInSteps(task) };
}
