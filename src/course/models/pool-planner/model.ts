/** Plans the change from the reader's pool to any target layout, and buys the disks that it lacks. */

import { featuresOf } from '../../../simulator/zfs/features.ts';
import { addRefusal, type MoveRefusal } from '../../../simulator/zfs/next-moves.ts';
import type { WantedVdev } from '../../../simulator/zfs/planner/task.ts';
import { type SpecRefusal, sizeRefusal } from '../../../simulator/zfs/vdev/parse-vdev-spec.ts';
import type { Task } from '../../base/task.ts';
import { type Change, plannedChange, taskOf, withDisks } from '../expansion/change.ts';
import type { Game } from '../expansion/game.ts';
import { maxRackSlots } from '../pool-design/design.ts';
import { topLevelsOf } from '../pool-design/problems.ts';
import { isData, purposeProperty } from '../pool-design/purpose.ts';
import { fromRows, layoutOfRow, type VdevRow } from '../pool-design/rows.ts';
import { disksToBuy } from './outcome.ts';

/** Why a target cannot be planned. */
export type TargetProblem =
  | SpecRefusal
  | MoveRefusal
  | { readonly rule: 'request.no-data' }
  | { readonly rule: 'request.no-special' };

function wantedVdevs(rows: readonly VdevRow[]): WantedVdev[] {
  const target = fromRows({ vdevs: rows, free: [] });
  return topLevelsOf(target).map((vdev) => ({
    ...purposeProperty(vdev),
    layout: vdev.layout,
    sizes: vdev.disks.map((place) => target.rack[place] ?? 0),
  }));
}

function problemOf({ version }: Game, rows: readonly VdevRow[]): TargetProblem | undefined {
  const hasClasses = featuresOf(version).some(({ name }) => name === 'allocation_classes');
  if (!hasClasses && rows.some(({ purpose }) => purpose === 'special')) return { rule: 'request.no-special' };
  const problem = rows
    .map((row) => sizeRefusal(layoutOfRow(row), row.count) ?? addRefusal(layoutOfRow(row), version))
    .find((refusal) => refusal !== undefined);
  return problem ?? (rows.some(isData) ? undefined : { rule: 'request.no-data' });
}

/** Returns the planned change, or the problem that prevents the search. */
export function* planLayout(game: Game, rows: readonly VdevRow[]): Task<Change | TargetProblem> {
  const problem = problemOf(game, rows);
  if (problem) return problem;
  const planWith = (bought: readonly number[]): Task<Change> =>
    plannedChange(game, taskOf(withDisks(game, bought), wantedVdevs(rows)), bought);
  const change = yield* planWith([]);
  const missing = change.plan ? disksToBuy(change.plan.answer) : [];
  if (missing.length === 0 || game.setup.rack.length + missing.length > maxRackSlots) return change;
  const withMissing = yield* planWith(missing);
  return withMissing.plan?.answer.ok ? withMissing : change;
}
