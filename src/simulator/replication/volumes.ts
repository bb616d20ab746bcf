/** Determines the volumes that a job replicates, and the snapshots that source and target have in common. */

import { guestConfigFile } from '../guests/config.ts';
import { guestVolumes, mountType } from '../guests/volumes.ts';
import type { GuestFile } from '../pmxcfs/guests.ts';
import { usableStorage } from '../storage/config.ts';
import { isShared, pluginOf } from '../storage/plugins.ts';
import { volumeSnapshots } from '../storage/snapshots.ts';
import type { VolumeId } from '../storage/types.ts';
import { ownerOf, storageOf } from '../storage/volume-id.ts';
import { findVolume } from '../storage/volumes.ts';
import { jobsOf } from './jobs.ts';
import type { ReplicationJob, ReplicationWorld } from './types.ts';

/** An error that ends a run or a command. */
export interface ReplicationProblem {
  readonly problem: string;
}

/**
 * The sorted volumes of a guest that storage replication copies (`get_replicatable_volumes`). Volumes on shared
 * storage or of other guests are skipped. A volume that cannot be replicated is an error for the purpose `run`, and
 * is skipped for `scan` and `removal`. `removal` includes volumes with `replicate=0`, because they may have been
 * replicated before.
 */
export function replicatedVolumes(
  world: ReplicationWorld,
  host: string,
  { vmid, type }: Pick<GuestFile, 'vmid' | 'type'>,
  purpose: 'run' | 'scan' | 'removal' = 'run',
): readonly VolumeId[] | ReplicationProblem {
  const text = guestConfigFile(world, host, type, vmid);
  const volumes: VolumeId[] = [];
  for (const { volume, isCdrom, isReplicated } of text ? guestVolumes(text) : []) {
    if (isCdrom || (!isReplicated && purpose !== 'removal')) continue;
    const storage = usableStorage(world, host, storageOf(volume));
    const isPath = !volume.includes(':');
    if (!isPath && ((storage.ok && isShared(storage.value)) || ownerOf(volume) !== vmid)) continue;
    if (!isPath && (!storage.ok || pluginOf(storage.value)?.canReplicate)) volumes.push(volume);
    else if (purpose === 'run') return { problem: unreplicableText(type, volume) };
  }
  return volumes;
}

function unreplicableText(type: GuestFile['type'], volume: VolumeId): string {
  if (volume.includes(':')) return `missing replicate feature on volume '${volume}'`;
  return type === 'qemu'
    ? `unable to replicate local file/device '${volume}'`
    : `unable to replicate mountpoint type '${mountType(volume)}'`;
}

/** The snapshot name for a run that started at `startedAtS`. */
export function snapshotName(job: Pick<ReplicationJob, 'id'>, startedAtS: number): string {
  return `__replicate_${job.id}_${startedAtS}__`;
}

/** The job's replication snapshots of a volume on a host, apart from `except`. */
export function staleSnapshots(
  world: ReplicationWorld,
  host: string,
  volume: VolumeId,
  job: Pick<ReplicationJob, 'id'>,
  except: string,
): readonly string[] {
  return volumeSnapshots(world, host, volume)
    .map(({ name }) => name)
    .filter((name) => name.startsWith(`__replicate_${job.id}_`) && name !== except);
}

/**
 * The base snapshot for an incremental transfer: that of the last run, or else the newest one that both nodes have.
 * `none` means a full transfer; `conflict` means that the target has the volume but no common snapshot.
 */
export function commonBase(
  world: ReplicationWorld,
  { host, job, volume, last }: { host: string; job: ReplicationJob; volume: VolumeId; last: string },
): { readonly base: string } | 'none' | 'conflict' {
  const here = volumeSnapshots(world, host, volume);
  const there = new Set(volumeSnapshots(world, job.target, volume).map(({ guid }) => guid));
  if (there.size === 0) return findVolume(world, job.target, volume).ok ? 'conflict' : 'none';
  const common = here.filter(({ guid }) => there.has(guid));
  const found = common.find(({ name }) => name === last) ?? common.at(-1);
  return found ? { base: found.name } : 'conflict';
}

/**
 * Finds a job of this guest that has no replication snapshot on one of these volumes. Such a job may need one of the
 * guest's snapshots as the base of its next transfer.
 */
export function jobWithoutSnapshot(
  world: ReplicationWorld,
  host: string,
  guest: Pick<GuestFile, 'vmid' | 'type'>,
  volumes: readonly VolumeId[],
): ReplicationJob | undefined {
  const replicated = replicatedVolumes(world, host, guest, 'scan');
  const needed =
    'problem' in replicated
      ? []
      : volumes.filter((volume) => replicated.includes(volume) && findVolume(world, host, volume).ok);
  return jobsOf(world, host).find(
    (job) =>
      job.guest === guest.vmid &&
      needed.some((volume) => staleSnapshots(world, host, volume, job, '').length === 0),
  );
}
