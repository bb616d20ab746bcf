import type { World } from '../../simulator/cluster.ts';
import { type LocalJob, listedJobs } from '../../simulator/replication/due.ts';
import { findJob, jobsOf } from '../../simulator/replication/jobs.ts';
import type { ReplicationJob } from '../../simulator/replication/types.ts';
import { fail } from '../pve-cli/errors.ts';

/** `/cluster/replication`: a job as configured. */
export type ReplicationJobRow = {
  readonly id: string;
  readonly type: 'local';
  readonly guest: number;
  /** The part of the id after the VMID. */
  readonly jobnum: number;
  readonly target: string;
  readonly source?: string;
  readonly schedule?: string;
  /** Megabytes (10⁶) per second. */
  readonly rate?: number;
  readonly comment?: string;
  readonly disable?: 1;
  readonly remove_job?: 'local' | 'full';
};

function jobRow({ id, guest, isDisabled, removal, rate, ...job }: ReplicationJob): ReplicationJobRow {
  return {
    ...job,
    id,
    type: 'local',
    guest: Number(guest),
    jobnum: Number(id.slice(id.indexOf('-') + 1)),
    ...(rate === undefined ? {} : { rate: Number(rate) }),
    ...(isDisabled ? { disable: 1 } : {}),
    ...(removal === undefined ? {} : { remove_job: removal }),
  };
}

/** The jobs of the cluster by id. */
export function replicationJobRows(world: World, host: string): ReplicationJobRow[] {
  return jobsOf(world, host).map(jobRow);
}

/**
 * Returns one job.
 * @throws PveError if the id is unknown
 */
export function replicationJob(world: World, host: string, id: string): ReplicationJobRow {
  return jobRow(findJob(world, host, id) ?? fail(`no such replication job '${id}'`));
}

/** `/nodes/NODE/replication`: the status of a local guest's job. Times are in seconds since 1970; 0 means never. */
export type ReplicationStatusRow = ReplicationJobRow & {
  readonly last_try: number;
  readonly last_sync: number;
  /** 0 if unknown, for example when a failed job's target is offline. */
  readonly next_sync: number;
  readonly fail_count: number;
  /** Duration of the last run, in seconds. */
  readonly duration?: number;
  readonly error?: string;
  /** Set while the job runs. */
  readonly pid?: number;
};

function statusRow({ job, state, nextSyncS }: LocalJob): ReplicationStatusRow {
  const { last_try, last_sync, fail_count, duration, error, pid } = state;
  return { ...jobRow(job), last_try, last_sync, next_sync: nextSyncS, fail_count, duration, error, pid };
}

/** The jobs whose guests are on this node, by id. */
export function replicationStatusRows(world: World, node: string): ReplicationStatusRow[] {
  return listedJobs(world, node).map(statusRow);
}
