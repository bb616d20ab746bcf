/** The search for a guest's local volumes at the beginning of a migration (`scan_local_volumes`). */
import { guestConfigFile } from '../guests/config.ts';
import type { GuestKind } from '../guests/kinds.ts';
import { type GuestVolume, guestVolumes } from '../guests/volumes.ts';
import { jobsOf } from '../replication/jobs.ts';
import { replicatedVolumes } from '../replication/volumes.ts';
import { isOn } from '../settings/values.ts';
import { usableStorage } from '../storage/config.ts';
import { openDisk } from '../storage/open-disk.ts';
import { isShared } from '../storage/plugins.ts';
import type { StorageRefusal, VolumeId } from '../storage/types.ts';
import { baseOf, ownerOf, storageOf } from '../storage/volume-id.ts';
import { findVolume, volumesOf } from '../storage/volumes.ts';
import { type ReleaseVariants, releaseVariantsOf } from './release-texts.ts';
import type { LocalVolume, MigrationRequest, MigrationWorld } from './types.ts';

/** The reason why a volume cannot be migrated. */
export type VolumeProblem =
  | { readonly rule: 'migration.local-path' | 'migration.local-cdrom' }
  | { readonly rule: 'migration.needs-option' | 'migration.has-clones' }
  /** The VM uses the host's CD-ROM drive. If only its snapshots do, `snapshots` lists them. */
  | { readonly rule: 'migration.cdrom-drive'; readonly snapshots: readonly string[] }
  | { readonly rule: 'migration.storage'; readonly refusal: StorageRefusal }
  | { readonly rule: 'migration.other-owner'; readonly owner: string }
  | { readonly rule: 'migration.snapshot'; readonly minds: ReleaseVariants['minds'] }
  | { readonly rule: 'migration.linked-clone'; readonly base: string };

export type ScanProblem = VolumeProblem & { readonly volume: VolumeId };

export interface Scan {
  readonly volumes: readonly LocalVolume[];
  /** The problems found, at most one per volume. Any of them aborts the migration. */
  readonly problems: readonly ScanProblem[];
}

export function isCloudInitVolume(volume: VolumeId): boolean {
  return /vm-\d+-cloudinit/.test(volume);
}

function isLocal(world: MigrationWorld, host: string, { volume, options }: GuestVolume): boolean {
  if (!volume.includes(':')) return volume.startsWith('/') && !isOn(options.shared);
  const storage = usableStorage(world, host, storageOf(volume));
  return !storage.ok || !isShared(storage.value);
}

function hasClones(world: MigrationWorld, host: string, volume: VolumeId): boolean {
  const storage = usableStorage(world, host, storageOf(volume));
  return storage.ok && volumesOf(world, host, storage.value).some(({ id }) => id.startsWith(`${volume}/`));
}

function problemOf(
  world: MigrationWorld,
  host: string,
  { vmid, mode, withLocalDisks }: MigrationRequest,
  { volume, use, isReplicated, hasSnapshots }: LocalVolume,
  isCdrom: boolean,
): VolumeProblem | undefined {
  if (volume.startsWith('/')) return { rule: 'migration.local-path' };
  if (mode === 'live' && use === 'attached' && !withLocalDisks) return { rule: 'migration.needs-option' };
  const disk = openDisk(world, host, volume);
  if (isCdrom && !isCloudInitVolume(volume)) return { rule: 'migration.local-cdrom' };
  if (!disk.ok) return { rule: 'migration.storage', refusal: disk.refusal };
  if (isCdrom) return undefined;
  const owner = ownerOf(volume) ?? '';
  if (owner !== vmid) return { rule: 'migration.other-owner', owner };
  const { minds } = releaseVariantsOf(world, { host });
  if (mode === 'live' && hasSnapshots && (!isReplicated || minds === 'snapshots'))
    return { rule: 'migration.snapshot', minds };
  if (hasClones(world, host, volume)) return { rule: 'migration.has-clones' };
  const base = baseOf(volume);
  return base === undefined ? undefined : { rule: 'migration.linked-clone', base };
}

/** Finds the guest's local volumes and the problems that prevent their migration. */
export function scanVolumes(
  world: MigrationWorld,
  host: string,
  { type }: GuestKind,
  order: MigrationRequest,
): Scan {
  const { vmid, target } = order;
  const text = guestConfigFile(world, host, type, vmid);
  const hasJob = jobsOf(world, host).some((job) => job.guest === vmid && job.target === target);
  const replicated = hasJob ? replicatedVolumes(world, host, { vmid, type }, 'scan') : [];
  const volumes: LocalVolume[] = [];
  const problems: ScanProblem[] = [];
  for (const disk of text ? guestVolumes(text) : []) {
    const { key, volume, use, snapshots } = disk;
    if (volume === 'cdrom')
      problems.push({
        rule: 'migration.cdrom-drive',
        volume,
        snapshots: use === 'attached' ? [] : snapshots,
      });
    if (!isLocal(world, host, disk)) continue;
    const found = findVolume(world, host, volume);
    const local: LocalVolume = {
      key,
      volume,
      use: key === 'tpmstate0' || isCloudInitVolume(volume) ? 'generated' : use,
      sizeBytes: found.ok ? found.value.sizeBytes : 0,
      isReplicated: !('problem' in replicated) && replicated.includes(volume),
      hasSnapshots: snapshots.length > 0 && !disk.isCdrom,
    };
    volumes.push(local);
    const problem = problemOf(world, host, order, local, disk.isCdrom);
    if (problem) problems.push({ ...problem, volume });
  }
  return { volumes, problems };
}
