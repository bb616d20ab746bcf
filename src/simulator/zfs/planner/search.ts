/** Finds a short sequence of commands from one pool layout to another, with a weighted A* search. */
import { type Goal, isAuxiliary, pairVdevs } from './goal.ts';
import { movesFrom, type PlannedMove, type SearchState } from './moves.ts';
import { newVdev } from './space.ts';
import { poolKey } from './state.ts';
import type { PlanTask } from './task.ts';

/** The search gives up after trying this many moves. */
const MOVES_MAX = 60_000;
/** Counting the commands that are left twice makes the search follow one promising plan to its end. */
const ESTIMATE_WEIGHT = 2;

interface SearchPath {
  readonly state: SearchState;
  readonly moves: readonly PlannedMove[];
  readonly cost: number;
  /** The estimated number of commands that are left. */
  readonly left: number;
}

export type SearchResult =
  | { readonly found: 'plan'; readonly moves: readonly PlannedMove[]; readonly state: SearchState }
  | { readonly found: 'nothing' | 'too-large' };

export function startState({ start, free, nextId }: PlanTask): SearchState {
  const ids = start.filter((vdev) => !isAuxiliary(vdev)).map(({ id }) => id);
  return { vdevs: start.map(newVdev), free, nextId: nextId ?? Math.max(-1, ...ids) + 1 };
}

const isBetter = (a: SearchPath, b: SearchPath): boolean =>
  (a.cost - b.cost + ESTIMATE_WEIGHT * (a.left - b.left) || a.left - b.left) < 0;

/** Keeps the best path at the end of the queue, and the earlier one of two equal paths nearer to it. */
function enqueue(queue: SearchPath[], path: SearchPath): void {
  let [low, high] = [0, queue.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBetter(path, queue[middle] ?? path)) low = middle + 1;
    else high = middle;
  }
  queue.splice(low, 0, path);
}

/** Searches for a plan, yielding after each state the share of its limit that it has used. */
export function* searchInSteps(goal: Goal): Generator<number, SearchResult, void> {
  const queue: SearchPath[] = [];
  const lowestCosts = new Map<string, number>();
  const settled = new Set<string>();
  const reach = (state: SearchState, moves: readonly PlannedMove[], cost: number): void => {
    const key = poolKey(state);
    if (cost >= (lowestCosts.get(key) ?? Number.POSITIVE_INFINITY)) return;
    lowestCosts.set(key, cost);
    const left = pairVdevs(goal, state.vdevs).commands;
    if (Number.isFinite(left)) enqueue(queue, { state, moves, cost, left });
  };
  reach(startState(goal.task), [], 0);
  let moveCount = 0;
  for (let path = queue.pop(); path; path = queue.pop()) {
    const { state, moves, cost, left } = path;
    if (left === 0) return { found: 'plan', moves, state };
    const key = poolKey(state);
    if (settled.has(key)) continue;
    settled.add(key);
    if (moveCount > MOVES_MAX) return { found: 'too-large' };
    yield moveCount / MOVES_MAX;
    for (const move of movesFrom(goal, state)) {
      moveCount++;
      reach(move.state, [...moves, move], cost + move.cost);
    }
  }
  return { found: 'nothing' };
}
