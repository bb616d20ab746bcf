/** Types for storage replication, which copies guests' volumes to other nodes with ZFS snapshots. */
import type { GuestsWorld, Vmid } from '../guests/types.ts';
import type { Connection } from '../pmxcfs/connection.ts';
import type { StreamTransfer } from '../storage/transfer.ts';

/** A job in `/etc/pve/replication.cfg`. */
export interface ReplicationJob {
  /** The VMID and job number, such as `100-0`. */
  readonly id: string;
  readonly guest: Vmid;
  readonly target: string;
  /** The guest's last known node. */
  readonly source?: string;
  /** The schedule as a calendar event; every 15 minutes when absent. */
  readonly schedule?: string;
  /** The rate limit in megabytes (10⁶ bytes) per second. */
  readonly rate?: string;
  readonly comment?: string;
  readonly isDisabled: boolean;
  /** Marks the job for removal. `full` also removes the volumes on the target. */
  readonly removal?: 'local' | 'full';
}

/** A job's entry in the state file of its source node. Times are in seconds since 1970. */
export interface JobState {
  readonly last_iteration: number;
  readonly last_try: number;
  readonly last_sync: number;
  readonly fail_count: number;
  readonly last_node?: string;
  /** The duration of the last run in seconds. */
  readonly duration?: number;
  readonly error?: string;
  readonly storeid_list?: readonly string[];
  /** `pid` and `ptime` are present only while the job is running. */
  readonly pid?: number;
  readonly ptime?: string;
}

/**
 * The steps of a run: find the volumes (`prepare`), prepare the target over SSH (`call`), start a volume's transfer
 * (`send`), log its `progress`, import it on the target (`arrive`) and delete old snapshots (`end`).
 */
export type ReplicationStep = 'prepare' | 'call' | 'send' | 'progress' | 'arrive' | 'end';

/** The running transfer of one volume. */
export interface Transfer extends Connection, StreamTransfer {
  readonly volume: string;
  /** The common snapshot for an incremental transfer; absent for a full one. */
  readonly base?: string;
  /** The target is expected to stop reading after `bytes`, before the stream ends. */
  readonly isCutShort: boolean;
  /** The command line of the `ssh` process that carries the stream. */
  readonly sshCommand: string;
}

/** The current or most recent run of a job. */
export interface ReplicationRun {
  readonly job: ReplicationJob;
  readonly host: string;
  readonly pid: number;
  readonly startedAtMs: number;
  /** The start time in seconds since 1970, used in the snapshot's name. */
  readonly startedAtS: number;
  /** A migration started this run and is waiting for it. */
  readonly isForMigration: boolean;
  /** pvescheduler started this run, and logs it if it fails. */
  readonly isScheduled: boolean;
  /** The log lines, oldest first. */
  readonly lines: readonly { readonly atMs: number; readonly text: string }[];
  readonly volumes: readonly string[];
  /** The volumes that are still to be sent after the current `transfer`. */
  readonly waiting: readonly string[];
  readonly transfer?: Transfer;
  /** What a failed command printed outside the log. Only `pvesr run` shows it. */
  readonly errorOutput?: readonly string[];
  /** The outcome; absent while the run is in progress. */
  readonly result?: 'ok' | { readonly error: string };
}

export interface ReplicationHost {
  /** The current or most recent run of each job, by job id. */
  runs: Record<string, ReplicationRun>;
  /** The timer of the scheduler's next round. */
  timer?: number;
  /** The start of the scheduler's current round, in seconds since 1970; absent between rounds. */
  iterationS?: number;
}

export interface ReplicationWorld extends GuestsWorld {
  /** The replication state of each host. A node without jobs has no entry. */
  replication: Record<string, ReplicationHost>;
}

declare module '../kernel/types.ts' {
  interface EventMap {
    'replication.started': { job: string; guest: string; target: string };
    /** The scheduler could not lock the job list. */
    'replication.round-failed': { pid: number; error: string };
    /** A run that the scheduler began has failed. */
    'replication.job-failed': { job: string; pid: number; error: string };
    'replication.said': { job: string; text: string };
    /** A run has ended. `error` is absent on success. */
    'replication.ended': { job: string; guest: string; target: string; error?: string };
  }
  interface TimerMap {
    'replication.round': { host: string };
    /** The next step of a run is due. */
    'replication.step': { host: string; job: string; pid: number; step: ReplicationStep };
  }
}
