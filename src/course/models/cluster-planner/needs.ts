/** Defines the cluster planner's inputs (`Needs`) and defaults. Memory is in binary GB, and disk space in decimal TB. */
import { NEARFULL } from '#simulator/ceph/fill-limits.ts';
import { RESTORE_BYTES_PER_SECOND } from '#simulator/storage/speeds.ts';
import { SERVER } from '../architecture/mean-times.ts';

export interface Workload {
  readonly vms: number;
  /** The memory of all VMs together. */
  readonly memoryGb: number;
  /** What the VMs have written. Their disks are thin, so their nominal size does not count. */
  readonly dataTb: number;
}

export interface Limits {
  /** The longest downtime and the most lost work that the reader accepts when a server is destroyed. */
  readonly rtoMinutes: number;
  readonly rpoMinutes: number;
}

/** The default assumptions. Shared URLs omit default values, so changing one here changes what those URLs open. */
export const ASSUMPTIONS = {
  dataGrowthPercent: 20,
  memoryGrowthPercent: 0,
  /** The largest VM's share of all VMs' memory. */
  largestVmPercent: 25,
  vcpusPerVm: 4,
  backupHours: 24,
  /** Until a new server is delivered and installed. */
  replacementHours: SERVER.repairHours as number,
  restoreMbPerS: Math.round(RESTORE_BYTES_PER_SECOND / 1e6),
  /** The speed of the pair's direct link for replication. */
  gigabits: 10,
  /** The speed of the slowest link between the servers and the backup at another site. */
  backupGigabits: 1,
  /** How much of a link's speed a copy gets. */
  linkPercent: 80,
  dailyChangePercent: 5,
  diskTb: 3.84,
  /** The most data disks of one size that a server gets before it takes a larger size. */
  bays: 8,
  snapshotPercent: 20,
  zfsFillPercent: 80,
  cephFillPercent: NEARFULL * 100,
  /** How much fuller than the average Ceph's fullest disk is. */
  cephImbalancePercent: 5,
  /** The memory of Proxmox VE itself, and what QEMU adds to each VM's. */
  hostGb: 4,
  vmOverheadPercent: 2,
  /** The memory target of an OSD, which it exceeds at times. */
  osdGb: 8,
  vcpusPerThread: 3,
};
export type Assumptions = Readonly<typeof ASSUMPTIONS>;

export interface Needs extends Workload, Limits, Assumptions {}

/** The most that the planner sizes, growth included. These are its own limits, not those of three servers. */
export const LARGEST_WORKLOAD: Workload = { vms: 200, memoryGb: 4096, dataTb: 200 };

export const plusPercent = (value: number, percent: number): number => (value * (100 + percent)) / 100;

export const plannedDataTb = (needs: Needs): number => plusPercent(needs.dataTb, needs.dataGrowthPercent);

export const plannedWorkload = (needs: Needs): Workload => ({
  vms: needs.vms,
  memoryGb: plusPercent(needs.memoryGb, needs.memoryGrowthPercent),
  dataTb: plannedDataTb(needs),
});

/** Four hours is the fastest service that suppliers usually sell. Below that, a spare server has to stand ready. */
export const needsSpare = ({ replacementHours }: Assumptions): boolean => replacementHours < 4;
