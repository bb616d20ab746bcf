/** Volume snapshots, used for guest snapshots, replication and rollback. */
import type { Context } from '../kernel/types.ts';
import { openDisk } from './open-disk.ts';
import type { VolumeSnapshot } from './plugin.ts';
import type { StorageResult, StorageWorld, VolumeId } from './types.ts';
import { findGuestDisk } from './volumes.ts';

/** Snapshots of a volume on a host, oldest first. */
export function volumeSnapshots(world: StorageWorld, host: string, id: VolumeId): readonly VolumeSnapshot[] {
  const found = findGuestDisk(world, host, id);
  return found.ok ? found.value.plugin.snapshots(world, host, found.value.volume) : [];
}

/** Does this volume have a snapshot of that name? */
export function hasSnapshot(world: StorageWorld, host: string, id: VolumeId, name: string): boolean {
  return volumeSnapshots(world, host, id).some((snapshot) => snapshot.name === name);
}

/** Creates a function that opens a volume and calls one of its plugin's snapshot methods. */
function onSnapshot<W extends StorageWorld>(
  act: 'deleteSnapshot' | 'rollBack' | 'takeSnapshot',
): (ctx: Context<W>, host: string, id: VolumeId, name: string) => StorageResult<VolumeId> {
  return (ctx, host, id, name) => {
    const found = openDisk(ctx.world, host, id);
    return found.ok ? found.value.plugin[act](ctx, host, found.value.volume, name) : found;
  };
}

/** Takes a snapshot, including a running guest's writes up to now. */
export const snapshotVolume = onSnapshot('takeSnapshot');
export const deleteVolumeSnapshot = onSnapshot('deleteSnapshot');
/** Rolls a volume back. The snapshots that `newerSnapshots` lists must be deleted first. */
export const rollBackVolume = onSnapshot('rollBack');

/** The newer snapshots that block a rollback to this one. Empty if the storage can roll back to any snapshot. */
export function newerSnapshots(
  world: StorageWorld,
  host: string,
  id: VolumeId,
  name: string,
): StorageResult<readonly string[]> {
  const found = openDisk(world, host, id);
  if (!found.ok) return found;
  const names = volumeSnapshots(world, host, id).map((snapshot) => snapshot.name);
  const at = names.indexOf(name);
  if (at < 0) {
    return { ok: false, refusal: { rule: 'volume.no-such-snapshot', volume: id, snapshot: name } };
  }
  return { ok: true, value: found.value.plugin.rollsBackToLatestOnly ? names.slice(at + 1) : [] };
}
