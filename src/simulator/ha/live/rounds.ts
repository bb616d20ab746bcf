/**
 * Schedules the rounds of pve-ha-crm and pve-ha-lrm in virtual time, and delays them while the Corosync token is
 * lost. The content of a round is up to the daemons' state machines.
 */
import { cacheByTopology } from '../../kernel/topology-cache.ts';
import type { Context } from '../../kernel/types.ts';
import { runningPmxcfs } from '../../pmxcfs/cluster-status.ts';
import { refreshMemberships } from '../../pmxcfs/membership.ts';
import { isTokenLost } from '../../pmxcfs/token.ts';
import { iterateCrm, startCrm } from '../crm.ts';
import { runJobs } from '../lrm/jobs.ts';
import { iterateLrm, startLrm } from '../lrm/lrm.ts';
import { isHaInUse } from './files.ts';
import { crmEnvironmentOf, hostState, lrmEnvironmentOf } from './host-state.ts';
import type { Daemon, DaemonKind, HaHost, HaWorld } from './types.ts';

/** The round interval of a daemon that holds a lock. A waiting daemon runs twice as often (HA/CRM.pm, LRM.pm). */
export const ACTIVE_ROUND_MS = 10_000;
const WAITING_ROUND_MS = 5000;
/** The retry delay for a round whose first access to `/etc/pve` hangs. */
const HANGING_MS = 500;
/** After a round, a local resource manager polls its running jobs every second for five seconds. */
const JOBS_POLL_MS = 1000;
const JOBS_WAIT_MS = 5000;

const hangs = cacheByTopology(({ world }: Context<HaWorld>, host) => isTokenLost(world, host));

function setRoundTimer<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  kind: DaemonKind,
  daemon: Daemon<unknown>,
  delayMs: number,
): void {
  daemon.roundTimerId = ctx.schedule(delayMs, 'ha.round', { host, daemon: kind, pid: daemon.pid });
}

/** Schedules a daemon's next round, replacing any that is already scheduled. */
export function scheduleRound<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  kind: DaemonKind,
  delayMs: number,
): void {
  const daemon = hostState(ctx.world, host)[kind];
  if (daemon === undefined) return;
  ctx.cancel(daemon.roundTimerId);
  setRoundTimer(ctx, host, kind, daemon, delayMs);
}

/** Initialises a started daemon. Its first round has a random delay, so that nodes do not run in lockstep. */
export function startDaemon<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  kind: DaemonKind,
  pid: number,
): void {
  const ha = hostState(ctx.world, host);
  const base = { pid, locks: {}, isAsleep: false };
  if (kind === 'crm') ha.crm = { ...base, state: startCrm(crmEnvironmentOf(ctx, host, base)) };
  else ha.lrm = { ...base, state: startLrm(lrmEnvironmentOf(ctx, host, base)) };
  scheduleRound(ctx, host, kind, ctx.randomInt('ha.phase', 0, WAITING_ROUND_MS - 1));
}

/** Whether the daemons can skip their rounds because HA was never configured. The first change wakes them. */
function canSleep(world: HaWorld, host: string, { crm, lrm }: HaHost): boolean {
  const isEnding = crm?.state.isShutdownRequested === true || lrm?.state.shutdown !== undefined;
  const isWaiting = (crm?.state.status ?? 'wait_for_quorum') === 'wait_for_quorum';
  return isWaiting && !isEnding && runningPmxcfs(world, host) !== undefined && !isHaInUse(world, host);
}

/** Wakes the sleeping daemons if HA is now in use. */
export function wakeDaemons<W extends HaWorld>(ctx: Context<W>): void {
  for (const [host, { crm, lrm }] of Object.entries(ctx.world.ha.hosts)) {
    const sleepers: [DaemonKind, Daemon<unknown> | undefined][] = [
      ['crm', crm],
      ['lrm', lrm],
    ];
    for (const [kind, daemon] of sleepers) {
      if (!daemon?.isAsleep || !isHaInUse(ctx.world, host)) continue;
      daemon.isAsleep = false;
      scheduleRound(ctx, host, kind, ctx.randomInt('ha.phase', 0, WAITING_ROUND_MS - 1));
    }
  }
}

/** Runs a CRM round. Returns the delay until the next one, or undefined if the daemon has exited. */
function crmRound<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  daemon: NonNullable<HaHost['crm']>,
): number | undefined {
  if (!iterateCrm(daemon.state, crmEnvironmentOf(ctx, host, daemon))) return undefined;
  return daemon.state.status === 'master' ? ACTIVE_ROUND_MS : WAITING_ROUND_MS;
}

function lrmRound<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  daemon: NonNullable<HaHost['lrm']>,
): number | undefined {
  const { state } = daemon;
  if (!iterateLrm(state, lrmEnvironmentOf(ctx, host, daemon))) return undefined;
  if (Object.keys(state.jobs).length > 0) {
    const untilAtMs = ctx.nowMs + JOBS_WAIT_MS;
    ctx.schedule(JOBS_POLL_MS, 'ha.jobs', { host, pid: daemon.pid, untilAtMs });
  }
  return state.status === 'active' || state.status === 'maintenance' ? ACTIVE_ROUND_MS : WAITING_ROUND_MS;
}

/** Removes a daemon that has exited, which lets its unit stop. */
function endDaemon<W extends HaWorld>(ctx: Context<W>, host: string, kind: DaemonKind): void {
  const unit = ctx.world.os[host]?.units[`pve-ha-${kind}`];
  if (unit !== undefined) unit.isEndingWork = false;
  delete hostState(ctx.world, host)[kind];
}

/** Runs one round of a daemon, unless its process has been replaced. */
export function runRound<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  kind: DaemonKind,
  pid: number,
): void {
  const ha = hostState(ctx.world, host);
  const daemon = ha[kind];
  if (daemon?.pid !== pid) return;
  if (canSleep(ctx.world, host, ha)) {
    daemon.isAsleep = true;
    return;
  }
  if (hangs(ctx, host)) {
    setRoundTimer(ctx, host, kind, daemon, HANGING_MS);
    return;
  }
  // The round bases its decisions on /etc/pve, so a node that has just rejoined must be synchronised first.
  if (ctx.world.pmxcfs.isRefreshDue) refreshMemberships(ctx);
  const { crm, lrm } = ha;
  const nextMs = kind === 'crm' ? crm && crmRound(ctx, host, crm) : lrm && lrmRound(ctx, host, lrm);
  if (nextMs === undefined) endDaemon(ctx, host, kind);
  else setRoundTimer(ctx, host, kind, daemon, nextMs);
}

/** Polls the running jobs of a local resource manager, repeating until `untilAtMs`. */
export function pollJobs<W extends HaWorld>(
  ctx: Context<W>,
  { host, pid, untilAtMs }: { host: string; pid: number; untilAtMs: number },
): void {
  const { lrm } = hostState(ctx.world, host);
  if (lrm?.pid !== pid || lrm.state.status === 'lost_agent_lock') return;
  if (runningPmxcfs(ctx.world, host) === undefined) return;
  runJobs(lrm.state, lrmEnvironmentOf(ctx, host, lrm));
  const hasMore = Object.keys(lrm.state.jobs).length > 0 && ctx.nowMs + JOBS_POLL_MS <= untilAtMs;
  if (hasMore) ctx.schedule(JOBS_POLL_MS, 'ha.jobs', { host, pid, untilAtMs });
}
