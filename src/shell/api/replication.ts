import type { World } from '#simulator/cluster.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { contentSha1 } from '#simulator/os/checksums.ts';
import { type LocalJob, listedJobs } from '#simulator/replication/due.ts';
import { findJob, jobsOf, REPLICATION_CFG } from '#simulator/replication/jobs.ts';
import type { ReplicationJob } from '#simulator/replication/types.ts';
import { fail } from '../pve-cli/errors.ts';

/** A replication job's configuration, as listed by `/cluster/replication`. */
export type ReplicationJobRow = {
  readonly id: string;
  readonly type: 'local';
  readonly guest: number;
  /** The part of the id after the VMID. */
  readonly jobnum: number;
  readonly target: string;
  readonly source?: string;
  readonly schedule?: string;
  /** The rate limit in megabytes (10⁶ bytes) per second. */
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

/** Lists the cluster's replication jobs, ordered by id. */
export function replicationJobRows(world: World, host: string): ReplicationJobRow[] {
  return jobsOf(world, host).map(jobRow);
}

/**
 * Returns one job, with the digest of the file of all jobs.
 * @throws PveError if the id is unknown
 */
export function replicationJob(
  world: World,
  host: string,
  id: string,
): ReplicationJobRow & { readonly digest: string } {
  const job = findJob(world, host, id) ?? fail(`no such replication job '${id}'`);
  return { ...jobRow(job), digest: contentSha1(readText(world, host, REPLICATION_CFG) ?? '') };
}

/** `/nodes/NODE/replication`: the status of a local guest's job. Times are in seconds since 1970; 0 means never. */
export type ReplicationStatusRow = ReplicationJobRow & {
  readonly last_try: number;
  readonly last_sync: number;
  /** The time of the next run; 0 if unknown, for example when a failed job's target is offline. */
  readonly next_sync: number;
  readonly fail_count: number;
  /** Duration of the last run, in seconds. */
  readonly duration?: number;
  readonly error?: string;
  /** The process id, set only while the job runs. */
  readonly pid?: number;
};

function statusRow({ job, state, nextSyncS }: LocalJob): ReplicationStatusRow {
  const { last_try, last_sync, fail_count, duration, error, pid } = state;
  return { ...jobRow(job), last_try, last_sync, next_sync: nextSyncS, fail_count, duration, error, pid };
}

/** Lists the status of the jobs whose guests are on this node, ordered by id. */
export function replicationStatusRows(world: World, node: string): ReplicationStatusRow[] {
  return listedJobs(world, node).map(statusRow);
}
