/** Derives the state of a replication job from the World. Every picture, counter and sentence uses this state. */

import type { World } from '#simulator/cluster.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { canReachNode } from '#simulator/pmxcfs/host-address.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { stateOf } from '#simulator/replication/state.ts';
import { networkFailure, trafficOf } from '#simulator/replication/traffic.ts';
import type { ReplicationJob } from '#simulator/replication/types.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';

/**
 * The states in which replication does not work. `failed`: the last run failed. `unreachable`: the source cannot
 * reach the target. `retrying`: the target has booted since, and the job waits for its next attempt. `late`: a run is overdue
 * and is not about to start. `blocked`: the source is up but cannot write to `/etc/pve`. `frozen`: the source is down.
 */
const BROKEN_STATES = ['failed', 'unreachable', 'retrying', 'late', 'blocked', 'frozen'] as const;

/**
 * All states, in the order in which they take precedence when one label stands for several jobs. `first`: the job
 * has not run yet. `due`: its time has passed, and the scheduler is about to run it. `fresh`: it is on schedule.
 */
export const REPLICATION_STATES = [
  ...BROKEN_STATES,
  'running',
  'first',
  'due',
  'fresh',
  'removing',
  'disabled',
] as const;

export type ReplicationState = (typeof REPLICATION_STATES)[number];

export function isBroken(state: ReplicationState): state is (typeof BROKEN_STATES)[number] {
  return BROKEN_STATES.some((broken) => broken === state);
}

/** Grace period before a run counts as overdue: the scheduler checks once a minute, and runs one job at a time. */
const LATE_GRACE_S = 90;
const MINUTE_S = 60;

function canReachTarget(world: World, host: string, target: string): boolean {
  const traffic = trafficOf(world, { host, target }, 'replication');
  return canReachNode(world, host, target) && networkFailure(world, host, traffic) === undefined;
}

/** Whether the target has come up since the job's last run, which is then no sign of a lasting fault. */
function hasBootedSinceRun({ events }: World, { id, target }: ReplicationJob): boolean {
  const last = events.findLast((event) =>
    isEventOfType(event, 'replication.ended')
      ? event.data.job === id
      : event.type === 'os.booted' && event.host === target,
  );
  return last?.type === 'os.booted';
}

/** The state of a job whose guest is on `host`. */
export function replicationState(world: World, host: string, job: ReplicationJob): ReplicationState {
  if (job.isDisabled) return 'disabled';
  if (world.os[host]?.boot !== 'up') return 'frozen';
  const dueS = localJobs(world, host).find((local) => local.job.id === job.id)?.nextSyncS;
  if (dueS === undefined || !isWritable(world, host)) return 'blocked';
  const { fail_count: failures, last_sync: lastSyncS } = stateOf(world, host, job);
  // A failed job has no due time while its target is not a member of the cluster.
  if (failures > 0 && dueS === 0) return 'unreachable';
  if (failures > 0) return hasBootedSinceRun(world, job) ? 'retrying' : 'failed';
  if (!canReachTarget(world, host, job.target)) return 'unreachable';
  if (job.removal) return 'removing';
  const runs = Object.values(world.replication[host]?.runs ?? {}).filter(({ result }) => !result);
  if (runs.some((run) => run.job.id === job.id)) return 'running';
  const hasRun = lastSyncS > 0;
  const nowS = epochSecondsOf(world, world.kernel.nowMs);
  if (dueS === 0 || nowS <= dueS + LATE_GRACE_S) return hasRun ? 'fresh' : 'first';
  // A new job has been due since 1970. Others pass their time during a long run or migration, or get a shorter
  // schedule. None of that is a fault, as long as nothing keeps the scheduler from running the job next.
  const migration = world.migrations[host]?.[job.guest];
  const isMigrating = migration !== undefined && !migration.result;
  const isBehindLongRun = hasRun && runs.some(({ startedAtS }) => nowS > startedAtS + LATE_GRACE_S);
  const isHeldUp = !isMigrating && isBehindLongRun;
  if (isHeldUp || !isUnitActive(world, host, 'pvescheduler')) return 'late';
  return hasRun ? 'due' : 'first';
}

/** The seconds until the scheduler tries a failed job again. Undefined if no attempt is planned, or one is running. */
export function secondsUntilRetry(world: World, host: string, job: ReplicationJob): number | undefined {
  const { state, nextSyncS = 0 } = localJobs(world, host).find((local) => local.job.id === job.id) ?? {};
  if (!state?.fail_count || state.pid || !nextSyncS || !isUnitActive(world, host, 'pvescheduler'))
    return undefined;
  const nowS = epochSecondsOf(world, world.kernel.nowMs);
  return Math.ceil(Math.max(nextSyncS, nowS) / MINUTE_S) * MINUTE_S - nowS;
}
