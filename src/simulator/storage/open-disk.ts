/**
 * Looks up a guest's disk for actions that call the storage's own tool directly, and so fail with that tool's error
 * message.
 */
import { activationErrorOf } from './activate.ts';
import { usableStorage } from './config.ts';
import type { StorageWorld, VolumeId } from './types.ts';
import { storageOf } from './volume-id.ts';
import { findGuestDisk } from './volumes.ts';
import { zfsError } from './zfspool/location.ts';

function cannotOpen(dataset: string): ReturnType<typeof findGuestDisk> {
  return zfsError(`cannot open '${dataset}': dataset does not exist`);
}

/** Opens a disk. For a ZFS volume, `snapshot` must also exist if it is given. */
export function openDisk(
  world: StorageWorld,
  host: string,
  id: VolumeId,
  snapshot?: string,
): ReturnType<typeof findGuestDisk> {
  const found = findGuestDisk(world, host, id);
  if (found.ok) {
    const { plugin, volume } = found.value;
    if (snapshot === undefined || volume.dataset === undefined) return found;
    const exists = plugin.snapshots(world, host, volume).some(({ name }) => name === snapshot);
    return exists ? found : cannotOpen(`${volume.dataset}@${snapshot}`);
  }
  const storage = usableStorage(world, host, storageOf(id));
  if (!storage.ok) return found;
  const obstacle = activationErrorOf(world, host, storage.value);
  if (obstacle) return { ok: false, refusal: { rule: 'storage.inactive', ...obstacle } };
  const { type, properties } = storage.value;
  return type === 'zfspool' ? cannotOpen(`${properties.pool}/${id.replace(/^.*[:/]/, '')}`) : found;
}
