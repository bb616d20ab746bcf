/** Writes the initial `nodes/NODE/lrm_status` of a node's local resource manager (LRM). */

import type { Context } from '../kernel/types.ts';
import { isUnitActive } from '../os/units.ts';
import { epochSecondsOf } from '../os/wall-clock.ts';
import { isWritable, runningPmxcfs } from './cluster-status.ts';
import { isDirectory } from './database.ts';
import { commitFile } from './replicate.ts';
import type { PmxcfsWorld } from './types.ts';

/**
 * Publishes that this host's LRM is running and idle. This needs quorum and the node's directory; otherwise
 * `ensureBaseFiles` does it later. Without HA resources, the timestamp stays that of the LRM's start.
 */
export function publishLrmStatus<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  const running = runningPmxcfs(ctx.world, host);
  if (running === undefined || !isUnitActive(ctx.world, host, 'pve-ha-lrm')) return;
  if (!isWritable(ctx.world, host) || !isDirectory(running.pmxcfs.database, `nodes/${host}`)) return;
  const timestamp = epochSecondsOf(ctx.world, ctx.nowMs);
  const text = JSON.stringify({ mode: 'active', results: {}, state: 'wait_for_agent_lock', timestamp });
  commitFile(ctx, host, `nodes/${host}/lrm_status`, text, text);
}
