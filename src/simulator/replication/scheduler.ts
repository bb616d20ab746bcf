/**
 * The replication rounds of pvescheduler. The real one checks at the start of every minute. Here, idle minutes are
 * skipped: a round is scheduled only when a job is due, and rescheduled when jobs or guests change.
 */

import type { Context } from '../kernel/types.ts';
import { isUnitActive, unitState } from '../os/units.ts';
import { epochSecondsOf } from '../os/wall-clock.ts';
import { isWritable, lockErrorText, runningPmxcfs } from '../pmxcfs/cluster-status.ts';
import { localJobs, nextJob } from './due.ts';
import { jobsOf, switchJobTargets, writeJobs } from './jobs.ts';
import { isLocked, startRun } from './run.ts';
import { guestsWithState, purgeOldStates } from './state.ts';
import type { ReplicationWorld } from './types.ts';

const MINUTE_S = 60;

function isRunning(world: ReplicationWorld, host: string): boolean {
  return Object.values(world.replication[host]?.runs ?? {}).some(({ result }) => result === undefined);
}

/** The next full minute with work to do, in seconds since 1970. */
function nextRoundS(world: ReplicationWorld, host: string, nowS: number): number | undefined {
  const jobs = localJobs(world, host);
  const following = (Math.floor(nowS / MINUTE_S) + 1) * MINUTE_S;
  if (jobs.some(({ job }) => job.source !== host)) return following;
  const hasOldState = guestsWithState(world, host).some(
    (guest) => !jobs.some(({ job }) => job.guest === guest),
  );
  if (hasOldState && runningPmxcfs(world, host)) return following;
  const due = jobs
    .filter(({ isActive }) => isActive)
    // No event signals that a failed job's target is back online, so such a job is checked every minute.
    .map(({ nextSyncS }) => Math.max(following, Math.ceil(nextSyncS / MINUTE_S) * MINUTE_S));
  return due.length === 0 ? undefined : Math.min(...due);
}

/** Schedules this node's next round, unless there is nothing to do. */
export function planRound<W extends ReplicationWorld>(ctx: Context<W>, host: string): void {
  const { world } = ctx;
  const known = world.replication[host];
  if (known?.timer !== undefined) {
    ctx.cancel(known.timer);
    delete known.timer;
  }
  if (!isUnitActive(world, host, 'pvescheduler') || isRunning(world, host)) return;
  const roundS = nextRoundS(world, host, epochSecondsOf(world, ctx.nowMs));
  if (roundS === undefined) return;
  const delayMs = roundS * 1000 - world.kernel.startEpochMs - ctx.nowMs;
  const state = known ?? { runs: {} };
  state.timer = ctx.schedule(Math.max(0, delayMs), 'replication.round', { host });
  world.replication[host] = state;
}

/**
 * Reverses the jobs of guests that have come from another node, as after an HA recovery, and fills in a missing
 * `source`.
 */
export function updateJobSources<W extends ReplicationWorld>(ctx: Context<W>, host: string): void {
  for (const { job } of localJobs(ctx.world, host)) {
    if (job.source === undefined) {
      const jobs = jobsOf(ctx.world, host);
      writeJobs(
        ctx,
        host,
        jobs.map((other) => (other.id === job.id ? { ...other, source: host } : other)),
      );
    } else if (job.source !== host) {
      switchJobTargets(ctx, host, job.guest, host, job.source);
    }
  }
}

/** Starts the next job of the round, or schedules the next round if none is left. */
export function continueRound<W extends ReplicationWorld>(ctx: Context<W>, host: string): void {
  const state = ctx.world.replication[host];
  const iterationS = state?.iterationS;
  if (state === undefined || iterationS === undefined) {
    planRound(ctx, host);
    return;
  }
  const nowS = epochSecondsOf(ctx.world, ctx.nowMs);
  const free = localJobs(ctx.world, host).filter(({ job }) => !isLocked(ctx.world, host, job));
  const found = nextJob(free, iterationS, nowS);
  if (found !== undefined && startRun(ctx, host, found.job, { iterationS, isScheduled: true }) === 'started')
    return;
  delete state.iterationS;
  planRound(ctx, host);
}

/** Starts a round. Without quorum, the job list cannot be locked and nothing runs. */
export function beginRound<W extends ReplicationWorld>(ctx: Context<W>, host: string): void {
  const state = ctx.world.replication[host];
  if (state === undefined) return;
  delete state.timer;
  const pid = unitState(ctx.world, host, 'pvescheduler')?.pid;
  if (pid === undefined) return;
  if (!isWritable(ctx.world, host)) {
    ctx.emit(
      'replication.round-failed',
      { pid, error: lockErrorText(ctx.world, host, 'file-replication_cfg') },
      host,
    );
    planRound(ctx, host);
    return;
  }
  updateJobSources(ctx, host);
  purgeOldStates(
    ctx,
    host,
    localJobs(ctx.world, host).map(({ job }) => job),
  );
  state.iterationS = epochSecondsOf(ctx.world, ctx.nowMs);
  continueRound(ctx, host);
}
