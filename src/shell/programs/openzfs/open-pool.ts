/** Finding the pools that a command names. */
import { poolNameProblem } from '#simulator/zfs/names.ts';
import { importedPools, poolByName } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { Invocation } from './invocation.ts';
import { nameProblemText } from './name-text.ts';

/** Returns the imported pool of this name, or prints an error and returns undefined. */
export function findPool(call: Invocation, name: string): Pool | undefined {
  const problem = poolNameProblem(name, true);
  const pool = problem ? undefined : poolByName(call.ctx.world, call.host, name);
  if (pool !== undefined) return pool;
  call.err(`cannot open '${name}': ${problem ? nameProblemText(problem, 'pool') : 'no such pool'}`);
  return undefined;
}

/** The imported pool of this name; ends the command with this exit status when there is none. */
export function openPool(call: Invocation, name: string, exitCode = 1): Pool {
  return findPool(call, name) ?? call.end(exitCode);
}

/** Returns the named pools that exist, or all pools if none is named, sorted by name. */
export function selectPools(
  call: Invocation,
  names: readonly string[],
): { readonly pools: readonly Pool[]; readonly areAllThere: boolean } {
  const all = importedPools(call.ctx.world, call.host);
  if (names.length === 0) return { pools: all, areAllThere: true };
  const found = names.map((name) => findPool(call, name));
  return { pools: all.filter((pool) => found.includes(pool)), areAllThere: !found.includes(undefined) };
}

/** Runs `act` on each named pool. Returns exit status 1 if a pool is missing or any call fails. */
export function forEachPool(call: Invocation, names: readonly string[], act: (pool: Pool) => number): number {
  const { pools, areAllThere } = selectPools(call, names);
  const results = pools.map(act);
  return areAllThere && results.every((result) => result === 0) ? 0 : 1;
}
