/** A change to the reader's pool that is shown but not yet made: the disks to buy, and the moves with their results. */
import { planInSteps } from '#simulator/zfs/planner/plan.ts';
import type { PlanAnswer, PlanTask, WantedVdev } from '#simulator/zfs/planner/task.ts';
import type { Task } from '../../base/task.ts';
import { leastUsedBytes } from './apply.ts';
import { offsetOf, usableBytes } from './capacity.ts';
import { type Attempt, type Game, replayGame } from './game.ts';
import { POOL } from './levels.ts';
import { type Move, movesIn } from './move.ts';

export interface Plan {
  readonly task: PlanTask;
  readonly answer: PlanAnswer;
}

export interface Change {
  /** The game once the change is made. */
  readonly next: Game;
  /** The sizes of the disks to buy. */
  readonly bought: readonly number[];
  /** ZFS may refuse the last of these. There are none if the planner found no plan. */
  readonly attempts: readonly Attempt[];
  /** Set if the planner was asked for the moves. */
  readonly plan?: Plan;
}

/** Puts new disks into the next slots of the rack. */
export function withDisks<State extends Game>(game: State, sizes: readonly number[]): State {
  return { ...game, setup: { ...game.setup, rack: [...game.setup.rack, ...sizes] } };
}

export function changeOf(game: Game, moves: readonly Move[], bought: readonly number[] = []): Change {
  const { accepted } = replayGame(game);
  const next = { ...withDisks(game, bought), moves: [...accepted, ...moves] };
  const { history, last } = replayGame(next);
  const refused = last && !last.result.ok ? [last] : [];
  return { next, bought, attempts: [...history.slice(accepted.length), ...refused] };
}

/** The usable space that these moves add. New disks get no credit for space that the old ones already had. */
export function gainOf(attempts: readonly Attempt[]): number {
  const [first, last] = [attempts[0], attempts.at(-1)?.result];
  if (!first || !last?.ok) return 0;
  const { vdevs } = last.pool;
  const before = first.before.vdevs.map((vdev) => {
    const isClaimed = first.move.verb !== 'online' && !vdevs.find(({ id }) => id === vdev.id)?.claimedBytes;
    return isClaimed ? { ...vdev, claimedBytes: undefined } : vdev;
  });
  return usableBytes(vdevs) - usableBytes(before);
}

/** The usable space that the old disks already had, and that these moves claim in addition to their gain. */
export function claimedBy(attempts: readonly Attempt[]): number {
  const [first, last] = [attempts[0], attempts.at(-1)?.result];
  return first && last?.ok
    ? usableBytes(last.pool.vdevs) - usableBytes(first.before.vdevs) - gainOf(attempts)
    : 0;
}

/** The planner's task of turning the game's current pool into the wanted one. */
export function taskOf(game: Game, wanted: readonly WantedVdev[]): PlanTask {
  const { pool, conditions } = replayGame(game);
  const { version } = conditions;
  // The planner knows only the model's size, so the offset keeps the available space right.
  const usedBytes = leastUsedBytes(conditions) - offsetOf(pool.vdevs);
  return { pool: POOL, version, usedBytes, start: pool.vdevs, free: pool.free, nextId: pool.nextId, wanted };
}

/** Runs the planner. The task's free disks must be among the game's and those that are `bought`. */
export function* plannedChange(game: Game, task: PlanTask, bought: readonly number[]): Task<Change> {
  const answer = yield* planInSteps(task);
  const moves = answer.ok ? answer.steps.flatMap(({ command }) => movesIn(command)) : [];
  return { ...changeOf(game, moves, bought), plan: { task, answer } };
}
