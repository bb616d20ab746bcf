/**
 * The state of "Expand a ZFS pool". A `Game` is an initial pool (a puzzle's, or with the level `free` the reader's own),
 * an OpenZFS version and a list of moves, which are `zpool` commands. Everything else is computed by replaying them.
 */
import { poolKey } from '#simulator/zfs/planner/state.ts';
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import { applyMove, type Conditions } from './apply.ts';
import { usableBytes } from './capacity.ts';
import { poolSurvival } from './failure.ts';
import type { Goal } from './goal.ts';
import { initialPool, LEVELS, type LevelId } from './levels.ts';
import type { Move } from './move.ts';
import { editedFacts, type OwnPool, startOf } from './own-pool.ts';
import type { Pool } from './pool.ts';
import type { MoveResult } from './result.ts';
import { solve } from './solver.ts';

export interface Game extends Pick<Conditions, 'trouble'> {
  readonly level: LevelId | 'free';
  /** The initial pool in free play. */
  readonly setup: OwnPool;
  readonly version: OpenZfsVersion;
  readonly moves: readonly Move[];
}

export interface Attempt {
  readonly before: Pool;
  readonly move: Move;
  readonly result: MoveResult;
}

interface Replay {
  readonly pool: Pool;
  readonly conditions: Conditions;
  readonly accepted: readonly Move[];
  /** The accepted moves with their results. */
  readonly history: readonly Attempt[];
  readonly last: Attempt | undefined;
  /** False if a move names a disk or vdev that is not available. */
  readonly isValid: boolean;
}

/**
 * The state of a game after its moves. `par` is the length of the level's shortest solution, and `hint` the best next
 * move.
 */
export interface Position extends Replay {
  /** `unsolvable`: the level has no solution in this version. `dead-end`: it had one before the player's moves. */
  readonly status: 'free' | 'playing' | 'solved' | 'dead-end' | 'unsolvable';
  readonly goal?: Goal;
  readonly par?: number | undefined;
  readonly hint?: Move | undefined;
  /**
   * Whether the last move added capacity while the pool lacks the required redundancy, and is not part of a shortest
   * solution. A failure test then shows the consequence.
   */
  readonly isMistake?: boolean;
}

/**
 * Applies the game's moves to its initial pool. It stops at the first rejected move, so the same moves can be
 * compared between versions.
 */
export function replayGame({ level, setup, version, moves, trouble = 'none' }: Game): Replay {
  const start = level === 'free' ? startOf(setup) : { ...LEVELS[level], pool: initialPool(LEVELS[level]) };
  const facts = level === 'free' ? setup.facts : undefined;
  const conditions = { version, usedBytes: start.usedBytes, trouble, facts };
  const accepted: Move[] = [];
  const history: Attempt[] = [];
  let { pool } = start;
  let last: Attempt | undefined;
  for (const move of moves) {
    const result = applyMove(pool, move, conditions);
    if (!result) return { pool, conditions, accepted, history, last, isValid: false };
    last = { before: pool, move, result };
    if (!result.ok) break;
    pool = result.pool;
    accepted.push(move);
    history.push(last);
  }
  return { pool, conditions, accepted, history, last, isValid: true };
}

/**
 * Changes the free-play setup. If only free disks or the fill level change, the moves that still apply are kept.
 * Changed vdevs start a new game.
 */
export function withSetup<State extends Game>(game: State, edited: OwnPool): State {
  const facts = editedFacts(game.setup, edited);
  const setup = facts ? { ...edited, facts } : edited;
  const keepsVdevs = poolKey(startOf(setup).pool) === poolKey(startOf(game.setup).pool);
  return { ...game, setup, moves: keepsVdevs ? replayGame({ ...game, setup }).accepted : [] };
}

function statusOf(par: number | undefined, moves: readonly Move[] | undefined): Position['status'] {
  if (par === undefined) return 'unsolvable';
  if (!moves) return 'dead-end';
  return moves.length > 0 ? 'playing' : 'solved';
}

export function positionOf(game: Game): Position {
  const replay = replayGame(game);
  if (game.level === 'free') return { ...replay, status: 'free' };
  const level = LEVELS[game.level];
  const { pool, accepted, last } = replay;
  const best = solve(level, game.version, initialPool(level));
  const moves = best && accepted.length > 0 ? solve(level, game.version, pool) : best;
  // A shortest solution may have to give up redundancy on the way, which is no mistake.
  const isOnPar = moves !== undefined && accepted.length + moves.length === best?.length;
  const hasGrown = last !== undefined && usableBytes(pool.vdevs) > usableBytes(last.before.vdevs);
  return {
    ...replay,
    status: statusOf(best?.length, moves),
    goal: level.goal,
    par: best?.length,
    hint: moves?.[0],
    isMistake: !isOnPar && hasGrown && poolSurvival(pool.vdevs).guaranteed < level.goal.failures,
  };
}
