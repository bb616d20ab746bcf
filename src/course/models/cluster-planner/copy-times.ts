/** Estimates for the cluster planner how long backups, a restore and ZFS replication take, and how old each copy can get. */
import { roundFloatNoise } from '#availability/notation/units.ts';
import { SSH_BYTES_PER_SECOND } from '#simulator/storage/speeds.ts';
import { REPLICATION_MINUTES } from '../architecture/mean-times.ts';
import { replicaAge, replicationRuns } from '../cluster/replication-timeline.ts';
import type { Disks } from './disks.ts';
import { type Needs, plannedDataTb } from './needs.ts';
import { BACKUP_GIGABITS, linkMbPerS } from './network.ts';

/** A day's changes are assumed to be written within this many hours. */
export const WORKING_HOURS = 8;
/** The replication intervals in order of preference: the course's default, shorter ones, then longer ones. */
const INTERVALS_MIN = [REPLICATION_MINUTES, 4, 3, 2, 1, 6, 10, 12, 15, 20, 30, 60];
const MB_PER_TB = 1e6;
/** Our cautious figure for what a mirror of NVMe SSDs can write for hours. */
const MIRROR_MB_PER_S = 1000;

export interface Copy {
  readonly dataTb: number;
  readonly mbPerS: number;
  readonly minutes: number;
}

/** A copy runs at the speed of the slowest part on its way. */
function copyOf(dataTb: number, ...speedsMbPerS: number[]): Copy {
  const mbPerS = Math.min(...speedsMbPerS);
  return { dataTb, mbPerS, minutes: (dataTb * MB_PER_TB) / mbPerS / 60 };
}

/** How fast the VMs change their data during working hours. */
export const changeMbPerS = (needs: Needs): number =>
  (plannedDataTb(needs) * MB_PER_TB * needs.dailyChangePercent) / 100 / (WORKING_HOURS * 3600);

/** A restore of all data from the other site to these mirrors. */
export const planRestore = (needs: Needs, mirrored: Disks): Copy =>
  copyOf(
    plannedDataTb(needs),
    needs.restoreMbPerS,
    linkMbPerS(needs.backupGigabits, needs),
    (mirrored.count / 2) * MIRROR_MB_PER_S,
  );

export interface BackupPlan {
  /** The largest backup after the first. It sends only what has changed. */
  readonly run: Copy;
  /** The most work that the latest complete backup lacks. Infinite if a backup does not end before the next is due. */
  readonly lossMinutes: number;
}

export function planBackup(needs: Needs): BackupPlan {
  const { backupHours } = needs;
  const workingDays = Math.floor(backupHours / 24) + Math.min(1, (backupHours % 24) / WORKING_HOURS);
  const changedShare = Math.min(1, (workingDays * needs.dailyChangePercent) / 100);
  const run = copyOf(plannedDataTb(needs) * changedShare, linkMbPerS(needs.backupGigabits, needs));
  // A backup at intervals of whole days starts after work, so no further work is at risk until the next morning.
  const idleMinutes = backupHours % 24 === 0 ? (24 - WORKING_HOURS) * 60 : 0;
  const lossMinutes = backupHours * 60 + Math.max(0, run.minutes - idleMinutes);
  return { run, lossMinutes: run.minutes < backupHours * 60 ? lossMinutes : Infinity };
}

/** The reader's line if each backup ends before the next is due, and otherwise the slowest one with which it does. */
export function sufficientBackupGigabits(needs: Needs): number {
  const { run, lossMinutes } = planBackup(needs);
  if (lossMinutes < Infinity) return needs.backupGigabits;
  const tooSlow = roundFloatNoise((needs.backupGigabits * run.minutes) / (needs.backupHours * 60));
  // Beyond the fastest line, it takes several of them.
  const fastest = Math.max(...BACKUP_GIGABITS);
  return BACKUP_GIGABITS.find((speed) => speed > tooSlow) ?? (Math.floor(tooSlow / fastest) + 1) * fastest;
}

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
  const first = copyOf(needs.dataTb, SSH_BYTES_PER_SECOND / 1e6, linkMbPerS(needs.gigabits, needs));
  const writeMbPerS = changeMbPerS(needs);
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
