/** Lists a node's replication jobs and when each is due (`PVE::ReplicationState::job_status`). */
import { clusterGuests } from '../guests/config.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { wallTime } from '../os/wall-clock.ts';
import { runningPmxcfs } from '../pmxcfs/cluster-status.ts';
import { nextEvent, readCalendarEvent } from './calendar.ts';
import { DEFAULT_SCHEDULE, jobsOf } from './jobs.ts';
import { stateOf } from './state.ts';
import type { JobState, ReplicationJob, ReplicationWorld } from './types.ts';

/** The retry delay in minutes: `step` per failure for the first `steps` failures, and then `longest`. */
const RETRY = { step: 5, steps: 3, longest: 30 } as const;
const MINUTE_S = 60;

/** A replication job whose guest is on this node. */
export interface LocalJob {
  readonly job: ReplicationJob;
  readonly state: JobState;
  /**
   * When the job is next due, in seconds since 1970. 0 means unknown, as when the target of a failed job is offline.
   */
  readonly nextSyncS: number;
  /** Whether the scheduler runs the job when it is due. */
  readonly isActive: boolean;
}

/** Is this node a member of the cluster as this host sees it now? */
function isOnline(world: ReplicationWorld, host: string, node: string): boolean {
  const process = runningPmxcfs(world, host)?.process;
  const member = process?.cluster?.nodes.find(({ name }) => name === node);
  return member !== undefined && process?.onlineNodeIds.includes(member.nodeId) === true;
}

/** The host's UTC offset in seconds. Schedules use local time. */
function offsetS(world: ReplicationWorld, host: string, atMs: number): number {
  return wallTime(world, host, atMs).offsetMinutes * MINUTE_S;
}

function scheduledS(world: ReplicationWorld, host: string, job: ReplicationJob, lastTryS: number): number {
  const event = readCalendarEvent(job.schedule ?? DEFAULT_SCHEDULE);
  if ('problem' in event) return 0;
  const offset = event.isUtc ? 0 : offsetS(world, host, world.kernel.nowMs);
  return (nextEvent(event, lastTryS + offset) ?? offset) - offset;
}

function nextSyncS(world: ReplicationWorld, host: string, job: ReplicationJob, state: JobState): number {
  if (job.removal !== undefined) return 1;
  const { fail_count: failures, last_try: lastTry } = state;
  if (failures === 0) return scheduledS(world, host, job, lastTry);
  if (!isOnline(world, host, job.target)) return 0;
  const minutes = failures <= RETRY.steps ? RETRY.step * failures : RETRY.longest;
  return lastTry + minutes * MINUTE_S;
}

/**
 * Whether the scheduler runs this job. Since Proxmox VE 8.4, a job that is marked for removal runs even if it is
 * disabled.
 */
function isActive(world: ReplicationWorld, host: string, job: ReplicationJob): boolean {
  if (job.removal === undefined) return !job.isDisabled && job.target !== host;
  return !job.isDisabled || isPveAtLeast(world.os[host], '8.4');
}

/** Jobs whose guests are on this node, by id. */
export function localJobs(world: ReplicationWorld, host: string): readonly LocalJob[] {
  const jobs = jobsOf(world, host);
  if (jobs.length === 0) return [];
  const own = new Set(
    clusterGuests(world, host)
      .filter(({ node }) => node === host)
      .map(({ vmid }) => vmid),
  );
  return jobs
    .filter(({ guest }) => own.has(guest))
    .map((job) => {
      const state = stateOf(world, host, job);
      return {
        job,
        state,
        nextSyncS: nextSyncS(world, host, job, state),
        isActive: isActive(world, host, job),
      };
    });
}

/**
 * The local jobs that appear in status listings. A job whose source and target are both this node is omitted, unless
 * it is being removed.
 */
export function listedJobs(world: ReplicationWorld, host: string): readonly LocalJob[] {
  return localJobs(world, host).filter(
    ({ job: { source = host, target, removal } }) =>
      source !== host || target !== host || removal !== undefined,
  );
}

/** Picks the next job of a scheduler round: the longest-waiting one that is due and has not yet run in this round. */
export function nextJob(jobs: readonly LocalJob[], iterationS: number, nowS: number): LocalJob | undefined {
  return jobs
    .filter(
      ({ isActive, state, nextSyncS: next }) =>
        isActive && state.last_iteration < iterationS && next > 0 && nowS >= next,
    )
    .sort(
      (a, b) =>
        a.state.last_iteration - b.state.last_iteration ||
        a.nextSyncS - b.nextSyncS ||
        Number(a.job.guest) - Number(b.job.guest),
    )[0];
}
