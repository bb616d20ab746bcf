/**
 * Builds what the pool tool shows from the position (the pool after the moves so far), the reader's input in the
 * picture, and the chosen change. A planned move is previewed on the reader's own pool, but not in a puzzle.
 */
import { applyMove } from '#course/models/expand-pool/apply.ts';
import type { Change } from '#course/models/expand-pool/change.ts';
import { fatalLoss, worstDisks } from '#course/models/expand-pool/failure.ts';
import type { Attempt, Position } from '#course/models/expand-pool/game.ts';
import { formatMove } from '#course/models/expand-pool/move.ts';
import type { Pool, PoolVdev } from '#course/models/expand-pool/pool.ts';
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
  /** The expansion option, other change or plan that the reader has chosen. */
  readonly change: Change | undefined;
  /** The moves whose result is displayed, and the last of them. */
  readonly attempts: readonly Attempt[];
  readonly attempt: Attempt | undefined;
  /** The pool after those moves. It is unchanged if ZFS refuses one. */
  readonly pool: Pool;
  /** The pool before them. Undefined unless they succeed. */
  readonly before: Pool | undefined;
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

function attemptsOf({ pool, conditions, status, last }: Position, { move }: Draft): Attempt[] {
  if (status !== 'free')
    return last && (move ? formatMove(last.move) === formatMove(move) : last.result.ok) ? [last] : [];
  const result = move && applyMove(pool, move, conditions);
  return result ? [{ before: pool, move, result }] : [];
}

export function gameViewOf(position: Position, input: Input, change?: Change): GameView {
  const attempts = change?.attempts ?? attemptsOf(position, input.draft);
  const attempt = attempts.at(-1);
  const isPlanned = change ? attempt !== undefined : input.draft.move !== undefined;
  const pool = attempt?.result.ok ? attempt.result.pool : position.pool;
  return {
    ...input,
    position,
    change,
    attempts,
    attempt,
    pool,
    before: attempt?.result.ok ? attempts[0]?.before : undefined,
    lost: fatalLoss(pool.vdevs, input.failed ?? []),
    isPreview: isPlanned && attempt?.result.ok === true,
    canRun: isPlanned && attempt?.result.ok !== false,
  };
}
