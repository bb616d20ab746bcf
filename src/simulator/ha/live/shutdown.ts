/** Shutdown of a host's HA daemons: graceful, forced or by a crash. */
import type { Context } from '../../kernel/types.ts';
import type { AfterStop } from '../../os/types.ts';
import { iterateCrm, requestCrmShutdown } from '../crm.ts';
import { isNeededForFencing } from '../lrm/lrm.ts';
import { requestLrmShutdown } from '../lrm/shutdown.ts';
import { agentLock } from '../types.ts';
import { crmEnvironmentOf, hostState, lrmEnvironmentOf } from './host-state.ts';
import { scheduleRound } from './rounds.ts';
import type { DaemonKind, HaWorld } from './types.ts';
import { onWatchdogClientCrash } from './watchdog.ts';

/**
 * Maps the reason for stopping the unit to the LRM's shutdown request. A plain stop counts as a restart, since the
 * unit may be started again at once.
 */
const REQUESTS = { 'power-off': 'shutdown', reboot: 'reboot', nothing: 'restart' } as const;

/**
 * Requests a graceful shutdown, when the host goes down or `systemctl` stops the unit. The daemon wakes up and
 * finishes its work, however long that takes.
 */
export function requestDaemonShutdown<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  kind: DaemonKind,
  then: AfterStop,
): void {
  const { crm, lrm } = hostState(ctx.world, host);
  const unit = ctx.world.os[host]?.units[`pve-ha-${kind}`];
  const daemon = kind === 'crm' ? crm : lrm;
  if (unit === undefined || daemon === undefined) return;
  unit.isEndingWork = true;
  daemon.isAsleep = false;
  if (kind === 'crm' && crm) requestCrmShutdown(crm.state, crmEnvironmentOf(ctx, host, crm));
  if (kind === 'lrm' && lrm) {
    const env = lrmEnvironmentOf(ctx, host, lrm);
    requestLrmShutdown(lrm.state, env, REQUESTS[then]);
  }
  scheduleRound(ctx, host, kind, 0);
}

/**
 * Stops a daemon that had no time to shut down gracefully, releasing its lock and watchdog. The watchdog stays open
 * if other nodes may recover its services: the host is then reset unless the daemon regains the lock in time.
 */
export function stopDaemon<W extends HaWorld>(ctx: Context<W>, host: string, kind: DaemonKind): void {
  const ha = hostState(ctx.world, host);
  const { crm, lrm } = ha;
  if (kind === 'crm' && crm) {
    const env = crmEnvironmentOf(ctx, host, crm);
    requestCrmShutdown(crm.state, env);
    iterateCrm(crm.state, env);
  }
  if (kind === 'lrm' && lrm) {
    const env = lrmEnvironmentOf(ctx, host, lrm);
    requestLrmShutdown(lrm.state, env, 'restart');
    if (!isNeededForFencing(lrm.state, env)) env.closeWatchdog();
    env.releaseLock(agentLock(host));
  }
  delete ha[kind];
}

/** Handles a daemon that crashed or was killed. Its watchdog stays open. */
export function onDaemonCrash<W extends HaWorld>(ctx: Context<W>, host: string, kind: DaemonKind): void {
  const ha = hostState(ctx.world, host);
  onWatchdogClientCrash(ctx, host, ha, kind);
  delete ha[kind];
}
