/** The replicas of guests' disks on other nodes, and their age. Loaded together with the simulator. */
import type { World } from '#simulator/cluster.ts';
import { GUEST_PARSERS, guestPath } from '#simulator/guests/config.ts';
import { attachedDisks } from '#simulator/guests/disks.ts';
import { missingWrites } from '#simulator/guests/written-data.ts';
import { entryAt } from '#simulator/pmxcfs/database.ts';
import { type GuestFile, guestsOf } from '#simulator/pmxcfs/guests.ts';
import { storedJobsOf } from '#simulator/replication/jobs.ts';
import { stateOf } from '#simulator/replication/state.ts';
import type { JobState, ReplicationJob } from '#simulator/replication/types.ts';
import { snapshotName } from '#simulator/replication/volumes.ts';
import { readStorages, STORAGE_CFG } from '#simulator/storage/config.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { guestLabel } from '#simulator/story/outages.ts';
import type { Dataset } from '#simulator/zfs/dataset-types.ts';
import { lastHeartbeatMsOf } from '#simulator/zfs/guest-workload.ts';
import type { DrawnCopy } from './parts.ts';
import { replicationState, secondsUntilRetry } from './replication-state.ts';

/**
 * Finds a guest's ZFS disks on a host from what the host has stored. Unlike the programs, this needs neither power nor
 * a mounted `/etc/pve`.
 */
function storedDisks(world: World, host: string, vmid: string): readonly Dataset[] {
  const database = world.pmxcfs.hosts[host]?.database;
  const guest = database && guestsOf(database).find((one) => one.vmid === vmid);
  if (!guest) return [];
  const textAt = (path: string): string => entryAt(database, path)?.content ?? '';
  const { config } = GUEST_PARSERS[guest.type](textAt(guestPath(guest.node, guest.type, vmid))).file;
  const storages = readStorages(textAt(STORAGE_CFG));
  const pools = Object.values(world.zfs[host]?.pools ?? {}).filter(({ state }) => state === 'active');
  return attachedDisks(config).flatMap(({ volume }) => {
    const storage = storages.find(({ id, type }) => type === 'zfspool' && id === storageOf(volume));
    const name = `${storage?.properties.pool}/${volume.replace(/^.*[:/]/, '')}`;
    return storage ? pools.flatMap(({ content }) => content.datasets[name] ?? []) : [];
  });
}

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
  return [guest.node, job.target]
    .flatMap((host) => storedDisks(world, host, guest.vmid))
    .flatMap(({ snapshots }) => snapshots)
    .some(({ name }) => name.startsWith(`__replicate_${job.id}_`) && name !== present);
}

/** The time of the newest data on a host's copy of the guest's disks. */
export function newestDataMs(world: World, host: string, vmid: string): number | undefined {
  const times = storedDisks(world, host, vmid).flatMap((disk) => lastHeartbeatMsOf(world, disk) ?? []);
  return times.length > 0 ? Math.max(...times) : undefined;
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

/** Lists every replication job that the node `viewer` has stored. `guests` gives each guest's owning node. */
export function copiesOf(world: World, viewer: string, guests: readonly GuestFile[]): readonly DrawnCopy[] {
  return storedJobsOf(world, viewer).flatMap((listed): DrawnCopy[] => {
    const guest = guests.find(({ vmid }) => vmid === listed.guest);
    if (!guest) return [];
    const from = guest.node;
    // After a failover the job keeps its old direction until the scheduler's next round.
    const isReversed = from === listed.target;
    const job = isReversed ? { ...listed, target: listed.source ?? from } : listed;
    if (job.target === from) return [];
    const jobState = stateOf(world, from, job);
    const { last_sync: lastSyncS } = jobState;
    const hasDisks = storedDisks(world, job.target, job.guest).length > 0;
    return [
      {
        guest: guestLabel(world, job.guest),
        from,
        to: job.target,
        state: replicationState(world, from, job),
        retryInS: secondsUntilRetry(world, from, job),
        isLeft: hasDisks && lastSyncS === 0 && (isReversed || hasEarlierRuns(world, guest, job, jobState)),
        ...(hasDisks && lastSyncS > 0
          ? { ageMs: replicaAgeMs(world, job.target, job.guest, lastSyncS) }
          : {}),
      },
    ];
  });
}
