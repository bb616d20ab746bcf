/** Estimates for the cluster planner how long a restore and ZFS replication take, and how old a replica can get. */
import { SSH_BYTES_PER_SECOND } from '../../../simulator/storage/speeds.ts';
import { REPLICATION_MINUTES } from '../architecture/mean-times.ts';
import { replicaAge, replicationRuns } from '../cluster/replication-timeline.ts';
import { type Needs, plannedDataTb } from './needs.ts';

/** A day's changes are assumed to be written within this many hours. */
export const WORKING_HOURS = 8;
/** The replication intervals in order of preference: the course's default, shorter ones, then longer ones. */
const INTERVALS_MIN = [REPLICATION_MINUTES, 4, 3, 2, 1, 6, 10, 12, 15, 20, 30, 60];
const MB_PER_TB = 1e6;

export interface Copy {
  readonly dataTb: number;
  readonly mbPerS: number;
  readonly minutes: number;
}

/** A copy over the link, by a program that manages at most `limitMbPerS`. */
function copyOf(dataTb: number, limitMbPerS: number, { gigabits, linkPercent }: Needs): Copy {
  const mbPerS = Math.min(limitMbPerS, ((gigabits * 1000) / 8) * (linkPercent / 100));
  return { dataTb, mbPerS, minutes: (dataTb * MB_PER_TB) / mbPerS / 60 };
}

export const planRestore = (needs: Needs): Copy => copyOf(plannedDataTb(needs), needs.restoreMbPerS, needs);

export interface Schedule {
  readonly intervalMinutes: number;
  /** How long the jobs of all VMs take together. */
  readonly runSeconds: number;
  /** The age of the oldest replica while no run fails: one interval and one run of all jobs. */
  readonly lossMinutes: number;
}

export interface ReplicationPlan {
  /** The first replication, of today's data. */
  readonly first: Copy;
  readonly writeMbPerS: number;
  /** Undefined if the link cannot keep up at any interval. */
  readonly schedule: Schedule | undefined;
}

/** Picks the first interval that meets the RPO, or else the one with the least loss. All VMs may be on one node. */
export function planReplication(needs: Needs): ReplicationPlan {
  const first = copyOf(needs.dataTb, SSH_BYTES_PER_SECOND / 1e6, needs);
  const changedMb = (plannedDataTb(needs) * MB_PER_TB * needs.dailyChangePercent) / 100;
  const writeMbPerS = changedMb / (WORKING_HOURS * 3600);
  const job = { writeMbPerS, linkMbPerS: first.mbPerS, jobs: needs.vms, failedRuns: 0, failingFromS: 0 };
  const schedules = INTERVALS_MIN.flatMap((intervalMinutes): Schedule[] => {
    const intervalS = intervalMinutes * 60;
    const runs = replicationRuns({ ...job, intervalMin: intervalMinutes }, 2 * intervalS);
    const runSeconds = Math.max(...runs.map(({ startS, endS }) => endS - startS));
    if (runSeconds >= intervalS) return [];
    return [{ intervalMinutes, runSeconds, lossMinutes: replicaAge(runs, 2 * intervalS).worstS / 60 }];
  });
  const schedule =
    schedules.find(({ lossMinutes }) => lossMinutes <= needs.rpoMinutes) ??
    schedules.toSorted((a, b) => a.lossMinutes - b.lossMinutes)[0];
  return { first, writeMbPerS, schedule };
}
