/**
 * Builds the expansion game's view model from the position (the game state after the moves so far) and the player's
 * input. Free play previews a planned move; a level does not.
 */
import { applyMove } from '../../../../course/models/expansion/apply.ts';
import { fatalLoss, worstDisks } from '../../../../course/models/expansion/failure.ts';
import type { Attempt, Position } from '../../../../course/models/expansion/game.ts';
import { formatMove } from '../../../../course/models/expansion/move.ts';
import type { Pool, PoolVdev } from '../../../../course/models/expansion/pool.ts';
import { type Draft, EMPTY_DRAFT } from './draft.ts';

export interface Input {
  readonly draft: Draft;
  /** The failed disks, during a failure test. */
  readonly failed?: readonly string[];
  /** The player has asked for the name of the next command. */
  readonly hasHint?: boolean;
}

export interface GameView extends Input {
  readonly position: Position;
  /** The move whose result is displayed. */
  readonly attempt: Attempt | undefined;
  /** The pool after that move. */
  readonly pool: Pool;
  /** The vdev whose loss destroys the pool in the failure test. */
  readonly lost: PoolVdev | undefined;
  readonly isPreview: boolean;
  readonly canRun: boolean;
}

/**
 * Returns the input that starts a failure test, in which the worst-case disks of the displayed pool fail. That pool
 * may be a preview.
 */
export function failureTestInput({ pool, position, draft, isPreview }: GameView): Input {
  return {
    draft: isPreview ? { selected: [], move: draft.move } : EMPTY_DRAFT,
    failed: worstDisks(pool.vdevs, position.goal?.failures ?? 1),
  };
}

/**
 * Returns the player's initial input for a position. A mistake starts a failure test; a rejected move stays planned,
 * so that the player can correct it.
 */
export function initialInput(position: Position): Input {
  const { last, isMistake } = position;
  if (isMistake) return failureTestInput(gameViewOf(position, { draft: EMPTY_DRAFT }));
  return { draft: last && !last.result.ok ? { selected: [], move: last.move } : EMPTY_DRAFT };
}

function attemptOf({ pool, conditions, status, last }: Position, { move }: Draft): Attempt | undefined {
  if (!move) return last?.result.ok ? last : undefined;
  if (status !== 'free') return last && formatMove(last.move) === formatMove(move) ? last : undefined;
  const result = applyMove(pool, move, conditions);
  return result && { before: pool, move, result };
}

export function gameViewOf(position: Position, input: Input): GameView {
  const attempt = attemptOf(position, input.draft);
  const isPlanned = input.draft.move !== undefined;
  const pool = attempt?.result.ok ? attempt.result.pool : position.pool;
  return {
    ...input,
    position,
    attempt,
    pool,
    lost: fatalLoss(pool.vdevs, input.failed ?? []),
    isPreview: isPlanned && attempt?.result.ok === true,
    canRun: isPlanned && attempt?.result.ok !== false,
  };
}
