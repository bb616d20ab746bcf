/** Records command lines for `zpool history`. */
import type { Pool } from '#simulator/zfs/types.ts';
import type { Invocation } from './invocation.ts';
import { forEachPool } from './open-pool.ts';

/** Appends the command line to the pool's history. Call it after the command has succeeded. */
export function logHistory(call: Invocation, pool: Pool): void {
  const line = [call.tool.name, call.process.args[0] ?? '', ...call.args].join(' ');
  pool.history = [...pool.history, { atMs: call.ctx.nowMs, line }];
}

/** Runs `act` on each named pool. If all succeed, records the command in the history of the last pool only. */
export function forEachPoolWithHistory(
  call: Invocation,
  names: readonly string[],
  act: (pool: Pool) => number,
): number {
  let last: Pool | undefined;
  const exitCode = forEachPool(call, names, (pool) => {
    last = pool;
    return act(pool);
  });
  if (last && exitCode === 0) logHistory(call, last);
  return exitCode;
}
