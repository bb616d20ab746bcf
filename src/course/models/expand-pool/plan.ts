/** Plans the change from the reader's pool to any target layout, and buys the disks that it lacks. */

import { featuresOf } from '#simulator/zfs/features.ts';
import { addRefusal, type MoveRefusal } from '#simulator/zfs/next-moves.ts';
import { listedBytes } from '#simulator/zfs/planner/space.ts';
import { poolKey } from '#simulator/zfs/planner/state.ts';
import type { WantedVdev } from '#simulator/zfs/planner/task.ts';
import { type SpecRefusal, sizeRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import type { Task } from '../../base/task.ts';
import { maxRackSlots, topLevelsOf } from '../pool-setup/design.ts';
import { isData, purposeProperty } from '../pool-setup/purpose.ts';
import { fromRows, layoutOfRow, type VdevRow } from '../pool-setup/rows.ts';
import { type Change, plannedChange, taskOf, withDisks } from './change.ts';
import { sizeToBuy } from './disk-sizes.ts';
import { type Game, replayGame } from './game.ts';
import { vdevsOf } from './own-pool.ts';
import { disksToBuy } from './plan-outcome.ts';
import { hasUncheckedUsage, type UsageLimit, usageLimitOf } from './requirements.ts';

/** Why a target cannot be planned. */
export type TargetProblem =
  | SpecRefusal
  | MoveRefusal
  | { readonly rule: 'request.no-data' }
  | { readonly rule: 'request.no-special' }
  /** The only plan gives up redundancy before a removal that ZFS may refuse for lack of space. */
  | { readonly rule: 'request.usage'; readonly limit: UsageLimit };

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

/** Plans for the game's usage, unless another is given. */
function* planWithDisks(game: Game, rows: readonly VdevRow[], usedBytes?: number): Task<Change> {
  const planWith = (bought: readonly number[]): Task<Change> => {
    const task = taskOf(withDisks(game, bought), wantedVdevs(rows));
    return plannedChange(game, { ...task, usedBytes: usedBytes ?? task.usedBytes }, bought);
  };
  const change = yield* planWith([]);
  const missing = change.plan ? disksToBuy(change.plan.answer).map(sizeToBuy) : [];
  if (missing.length === 0 || game.setup.rack.length + missing.length > maxRackSlots) return change;
  const withMissing = yield* planWith(missing);
  return withMissing.plan?.answer.ok ? withMissing : change;
}

/** Returns the planned change, or the problem that prevents it. */
export function* planLayout(game: Game, rows: readonly VdevRow[]): Task<Change | TargetProblem> {
  const problem = problemOf(game, rows);
  if (problem) return problem;
  const change = yield* planWithDisks(game, rows);
  const limit = hasUncheckedUsage(game.setup) && usageLimitOf(game.setup, change.attempts);
  if (!limit) return change;
  // Another plan may reach the same pool whatever the usage is.
  const forFullPool = yield* planWithDisks(game, rows, listedBytes(vdevsOf(game.setup)));
  const [key, otherKey] = [change, forFullPool].map(({ next }) => poolKey(replayGame(next).pool));
  if (key === otherKey && !usageLimitOf(game.setup, forFullPool.attempts)) return forFullPool;
  const answer = change.plan?.answer;
  const isRisky = answer?.ok && answer.steps.some(({ isUnprotected }) => isUnprotected);
  return isRisky ? { rule: 'request.usage', limit } : change;
}
