/** Finds the cheapest sequence of commands from one pool layout to another, with Dijkstra's algorithm. */
import { movesFrom } from './moves.ts';
import { type PlanState, poolKey, stateKey, wantedKey } from './state.ts';
import type { PlanStep, PlanTask } from './task.ts';

/** The search gives up after this many states. */
const STATES_MAX = 20_000;
/** The search also gives up after this many moves. With many disk sizes, each state has hundreds of them. */
const MOVES_MAX = 1_000_000;

interface SearchPath {
  readonly state: PlanState;
  readonly key: string;
  readonly cost: number;
  readonly steps: readonly PlanStep[];
}

export type SearchResult =
  | { readonly found: 'plan'; readonly steps: readonly PlanStep[] }
  | { readonly found: 'nothing' }
  | { readonly found: 'too-large' };

function startState({ start, free }: PlanTask): PlanState {
  return { vdevs: start, free, nextId: Math.max(-1, ...start.map(({ id }) => id)) + 1 };
}

/**
 * Searches for a plan, yielding its progress after each state. Costs are small integers, so the queue has one bucket
 * per cost.
 */
export function* searchInSteps(task: PlanTask): Generator<number, SearchResult, void> {
  const goal = wantedKey(task.wanted);
  const settled = new Set<string>();
  /** Lowest known cost of each state. */
  const best = new Map<string, number>();
  const start = startState(task);
  const queue: SearchPath[][] = [[{ state: start, key: stateKey(start), cost: 0, steps: [] }]];
  let moveCount = 0;
  for (let cost = 0; cost < queue.length; cost++) {
    for (const path of queue[cost] ?? []) {
      const { key } = path;
      if (settled.has(key)) continue;
      settled.add(key);
      if (poolKey(path.state) === goal) return { found: 'plan', steps: path.steps };
      const progress = Math.max(settled.size / STATES_MAX, moveCount / MOVES_MAX);
      if (progress > 1) return { found: 'too-large' };
      yield progress;
      for (const move of movesFrom(task, path.state)) {
        moveCount++;
        const next = { state: move.state, key: stateKey(move.state), cost: cost + move.cost };
        const total = next.cost;
        if (total >= (best.get(next.key) ?? Number.POSITIVE_INFINITY)) continue;
        best.set(next.key, total);
        for (let level = queue.length; level <= total; level++) queue.push([]);
        queue[total]?.push({ ...next, steps: [...path.steps, move.step] });
      }
    }
    queue[cost] = [];
  }
  return { found: 'nothing' };
}
