/** Every volume that a guest's file refers to: in its settings, its snapshots and its pending changes. */
import type { VolumeId } from '../storage/types.ts';
import type { GuestConfig, GuestConfigFile } from './config-text.ts';
import { type GuestDisk, guestDisks } from './disks.ts';

export interface GuestVolume extends GuestDisk {
  /** The highest-ranking reference to the volume, in the order listed here. */
  readonly use: 'attached' | 'unused' | 'snapshot' | 'pending';
  /** The snapshots that refer to it, by name. */
  readonly snapshots: readonly string[];
}

/**
 * Lists all volumes that a guest's configuration file refers to, sorted by id. A volume counts as replicated if any
 * reference to it is.
 */
export function guestVolumes({ config, snapshots, pending = {} }: GuestConfigFile): readonly GuestVolume[] {
  const found = new Map<VolumeId, GuestVolume>();
  const add = (disk: GuestDisk, use: GuestVolume['use'], names: readonly string[] = []) => {
    const known = found.get(disk.volume) ?? { ...disk, use, snapshots: [] };
    found.set(disk.volume, {
      ...known,
      isReplicated: known.isReplicated || disk.isReplicated,
      snapshots: [...known.snapshots, ...names].sort(),
    });
  };
  for (const disk of guestDisks(config)) add(disk, disk.key.startsWith('unused') ? 'unused' : 'attached');
  for (const [name, snapshot] of Object.entries(snapshots))
    for (const disk of guestDisks(snapshot)) add(disk, 'snapshot', [name]);
  for (const disk of guestDisks(pending)) add(disk, 'pending');
  return [...found.values()].sort((a, b) => (a.volume < b.volume ? -1 : 1));
}

/** The mount point type of a host path in a container. */
export function mountType(path: string): 'bind' | 'device' {
  return path.startsWith('/dev/') ? 'device' : 'bind';
}

/** Adds an `unusedN` entry for each of these volumes that the configuration does not refer to. */
export function withUnusedVolumes(text: GuestConfigFile, volumes: readonly VolumeId[]): GuestConfigFile {
  const known = new Set(guestVolumes(text).map(({ volume }) => volume));
  const config = { ...text.config };
  for (const volume of volumes.filter((id) => !known.has(id))) {
    let index = 0;
    while (`unused${index}` in config) index++;
    config[`unused${index}`] = volume;
  }
  return { ...text, config };
}

/** Replaces the ids of volumes wherever the file refers to them. */
export function withRenamedVolumes(
  text: GuestConfigFile,
  names: ReadonlyMap<VolumeId, VolumeId>,
): GuestConfigFile {
  const renamed = (config: GuestConfig): GuestConfig => {
    const changed = guestDisks(config).map(({ key, volume }) => [
      key,
      config[key]?.replace(volume, names.get(volume) ?? volume),
    ]);
    return { ...config, ...Object.fromEntries(changed) };
  };
  const snapshots = Object.entries(text.snapshots).map(([name, config]) => [name, renamed(config)]);
  return {
    ...text,
    config: renamed(text.config),
    snapshots: Object.fromEntries(snapshots),
    ...(text.pending && { pending: renamed(text.pending) }),
  };
}
