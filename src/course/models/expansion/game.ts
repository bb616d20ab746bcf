/** A game is a level, an OpenZFS version and a list of moves. Everything else is computed from these. */
import { searchPlan } from '../../../simulator/zfs/planner/search.ts';
import type { PlanState } from '../../../simulator/zfs/planner/state.ts';
import { applyMove } from './apply.ts';
import { initialPool, LEVELS, type LevelId, POOL } from './levels.ts';
import { type Move, parseMove } from './move.ts';
import type { MoveResult } from './result.ts';

/** The version of the talk and the current one. */
export const GAME_VERSIONS = ['2.1', '2.4'] as const;

export interface Game {
  readonly level: LevelId;
  readonly version: (typeof GAME_VERSIONS)[number];
  readonly moves: readonly Move[];
}

interface Replay {
  readonly pool: PlanState;
  readonly accepted: readonly Move[];
  readonly last: { readonly move: Move; readonly result: MoveResult } | undefined;
  /** False if a move names a disk or vdev that is not available. */
  readonly isValid: boolean;
}

export interface Position extends Replay {
  /** `unsolvable`: the level has no solution in this version. `dead-end`: it had one before the player's moves. */
  readonly status: 'playing' | 'solved' | 'dead-end' | 'unsolvable';
  readonly par: number | undefined;
  readonly hint: Move | undefined;
}

/** Stops at the first refusal, so the same moves can be compared between versions. */
export function replayGame({ level, version, moves }: Game): Replay {
  const { usedBytes } = LEVELS[level];
  const accepted: Move[] = [];
  let pool = initialPool(LEVELS[level]);
  let last: Replay['last'];
  for (const move of moves) {
    const result = applyMove(pool, move, { version, usedBytes });
    if (!result) return { pool, accepted, last, isValid: false };
    last = { move, result };
    if (!result.ok) break;
    pool = result.pool;
    accepted.push(move);
  }
  return { pool, accepted, last, isValid: true };
}

function solve({ level, version }: Game, { vdevs, free, hasRemoved = false }: PlanState) {
  const { goal, usedBytes } = LEVELS[level];
  const result = searchPlan({ pool: POOL, version, start: vdevs, free, hasRemoved, wanted: goal, usedBytes });
  return result.found === 'plan' ? result.steps : undefined;
}

export function positionOf(game: Game): Position {
  const replay = replayGame(game);
  const par = solve(game, initialPool(LEVELS[game.level]))?.length;
  const steps = solve(game, replay.pool);
  if (!steps)
    return { ...replay, par, hint: undefined, status: par === undefined ? 'unsolvable' : 'dead-end' };
  const [next] = steps;
  return { ...replay, par, hint: next && parseMove(next.command), status: next ? 'playing' : 'solved' };
}
