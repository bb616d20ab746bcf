/**
 * Models a failed write to config.db on a full root file system. pmxcfs then refuses every change until it restarts
 * (memdb.c). In a cluster it also leaves the group that shares the files, but keeps its quorum (dcdb.c, dfsm.c).
 */
import type { Context } from '../kernel/types.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { logPmxcfs } from './synchronise.ts';
import type { PmxcfsWorld } from './types.ts';

export function failDatabase<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  const running = runningPmxcfs(ctx.world, host);
  if (running === undefined || running.process.hasDatabaseFailed) return;
  running.process.hasDatabaseFailed = true;
  logPmxcfs(ctx, running, { kind: 'database-failed', isClustered: running.process.isClustered });
}
