/** The replicas of guests' disks on other nodes, and their age. Loaded together with the simulator. */

import type { World } from '../../../simulator/cluster.ts';
import { findGuest, guestConfig } from '../../../simulator/guests/config.ts';
import { systemVolume } from '../../../simulator/guests/disks.ts';
import { missingWrites } from '../../../simulator/guests/written-data.ts';
import { epochSecondsOf } from '../../../simulator/os/wall-clock.ts';
import { isWritable } from '../../../simulator/pmxcfs/cluster-status.ts';
import type { GuestFile } from '../../../simulator/pmxcfs/guests.ts';
import { canReachNode } from '../../../simulator/pmxcfs/host-address.ts';
import { localJobs } from '../../../simulator/replication/due.ts';
import { jobsOf } from '../../../simulator/replication/jobs.ts';
import { stateOf } from '../../../simulator/replication/state.ts';
import { networkFailure, trafficOf } from '../../../simulator/replication/traffic.ts';
import type { JobState, ReplicationJob } from '../../../simulator/replication/types.ts';
import { replicatedVolumes, snapshotName, staleSnapshots } from '../../../simulator/replication/volumes.ts';
import { lastWriteMs } from '../../../simulator/storage/guest-writes.ts';
import { guestLabel } from '../../../simulator/story/outages.ts';
import type { DrawnCopy } from './parts.ts';

/** Grace period before a replica counts as late: the scheduler checks once a minute, and a run takes time. */
const LATE_GRACE_S = 90;

/**
 * Whether another node has replicated this guest before, so that both nodes have its disks. The current node has no
 * job state for those runs, but their snapshots remain.
 */
function hasEarlierRuns(
  world: World,
  guest: GuestFile,
  job: ReplicationJob,
  { last_try: lastTryS }: JobState,
): boolean {
  const present = snapshotName(job, lastTryS);
  return [guest.node, job.target].some((host) => {
    const volumes = replicatedVolumes(world, host, guest);
    if ('problem' in volumes) return false;
    return volumes.some((volume) => staleSnapshots(world, host, volume, job, present).length > 0);
  });
}

function copyState(world: World, from: string, job: ReplicationJob, nowS: number): DrawnCopy['state'] {
  if (job.isDisabled) return 'disabled';
  const dueS = localJobs(world, from).find((local) => local.job.id === job.id)?.nextSyncS;
  if (dueS === undefined) return world.os[from]?.boot === 'up' ? 'blocked' : 'frozen';
  if (stateOf(world, from, job).fail_count > 0) return 'failed';
  return dueS > 0 && nowS > dueS + LATE_GRACE_S ? 'late' : 'fresh';
}

/** Whether a run that began now would have quorum and reach its target. */
export function canReplicate(world: World, { from, to }: DrawnCopy): boolean {
  if (!isWritable(world, from) || !canReachNode(world, from, to)) return false;
  return (
    networkFailure(world, from, trafficOf(world, { host: from, target: to }, 'replication')) === undefined
  );
}

/** The time of the newest data on a host's copy of the guest's disk. */
export function newestDataMs(world: World, host: string, vmid: string): number | undefined {
  const file = findGuest(world, host, vmid);
  const config = file && guestConfig(world, host, file.type, vmid, file.node);
  const volume = config && systemVolume(world, host, config);
  return volume && lastWriteMs(world, host, volume.id);
}

/**
 * Returns the age of a replica's data. It also inspects the disk, because the one left behind by a live migration is
 * newer than the job's last run.
 */
function replicaAgeMs(world: World, host: string, vmid: string, lastSyncS: number): number {
  const { nowMs, startEpochMs } = world.kernel;
  const syncedAtMs = lastSyncS * 1000 - startEpochMs;
  const newestAtMs = Math.max(syncedAtMs, newestDataMs(world, host, vmid) ?? syncedAtMs);
  // Guests write once per second, so the copy is complete until the first write that it lacks.
  const lacksSinceMs = missingWrites(world, vmid, newestAtMs)?.fromMs ?? newestAtMs;
  return Math.round((nowMs - Math.min(lacksSinceMs, newestAtMs + 1000)) / 1000) * 1000;
}

/** Lists every replication job in the `/etc/pve` of the node `viewer`. `guests` gives each guest's owning node. */
export function copiesOf(world: World, viewer: string, guests: readonly GuestFile[]): readonly DrawnCopy[] {
  const nowS = epochSecondsOf(world, world.kernel.nowMs);
  return jobsOf(world, viewer).flatMap((job): DrawnCopy[] => {
    const guest = guests.find(({ vmid }) => vmid === job.guest);
    if (!guest) return [];
    const from = guest.node;
    // After a failover the job keeps its old direction until the scheduler's next round.
    if (from === job.target)
      return job.source && job.source !== from
        ? [{ guest: guestLabel(world, job.guest), from, to: job.source, state: 'left' }]
        : [];
    const state = stateOf(world, from, job);
    const { last_sync: lastSyncS } = state;
    const between = { guest: guestLabel(world, job.guest), from, to: job.target };
    if (lastSyncS === 0 && hasEarlierRuns(world, guest, job, state)) return [{ ...between, state: 'left' }];
    return [
      {
        ...between,
        ...(lastSyncS > 0 ? { ageMs: replicaAgeMs(world, job.target, job.guest, lastSyncS) } : {}),
        state: copyState(world, from, job, nowS),
      },
    ];
  });
}
