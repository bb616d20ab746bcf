/** Starts and stops a guest's synthetic write load on a volume, and checks whether its storage is stalled or full. */

import type { Context } from '../kernel/types.ts';
import { holdsFullFileSystem } from '../os/disks/image-files.ts';
import type { WorkloadOptions } from '../os/guest-workload.ts';
import { usableStorage } from './config.ts';
import { pluginOf } from './plugins.ts';
import type { StorageWorld, VolumeId } from './types.ts';
import { storageOf } from './volume-id.ts';
import { findGuestDisk } from './volumes.ts';

/** Starts a guest's writes to this volume. An empty VM disk gets an operating system first. */
export function startGuestWrites<W extends StorageWorld>(
  ctx: Context<W>,
  host: string,
  id: VolumeId,
  writer: WorkloadOptions,
): void {
  const found = findGuestDisk(ctx.world, host, id);
  if (found.ok) found.value.plugin.startWriting(ctx, host, found.value.volume, writer);
}

/** Stops a guest's writes, after applying all of them up to now. */
export function stopGuestWrites<W extends StorageWorld>(ctx: Context<W>, host: string, id: VolumeId): void {
  const found = findGuestDisk(ctx.world, host, id);
  if (found.ok) found.value.plugin.stopWriting(ctx, host, found.value.volume);
}

/** The time of the guest's last heartbeat on the volume, in virtual milliseconds; undefined if there is none. */
export function lastWriteMs(world: StorageWorld, host: string, id: VolumeId): number | undefined {
  const found = findGuestDisk(world, host, id);
  return found.ok ? found.value.plugin.lastHeartbeatMs(world, host, found.value.volume) : undefined;
}

/** Whether I/O on this volume blocks because its storage is not responding. */
export function isVolumeStalled(world: StorageWorld, host: string, id: VolumeId): boolean {
  const storage = usableStorage(world, host, storageOf(id));
  return storage.ok && (pluginOf(storage.value)?.isStalled(world, host, storage.value) ?? false);
}

/** What lack of space does to a guest's next write to this volume; undefined if there is space. */
export function writeWithoutSpace<W extends StorageWorld>(
  ctx: Context<W>,
  host: string,
  id: VolumeId,
): 'fails' | 'waits' | undefined {
  const found = findGuestDisk(ctx.world, host, id);
  if (!found.ok) return undefined;
  const { plugin, volume } = found.value;
  if (plugin.isFull(ctx, host, volume)) return plugin.blocksWhenFull ? 'waits' : 'fails';
  const image = volume.dataset === undefined ? plugin.content(ctx.world, host, volume) : undefined;
  return image !== undefined && holdsFullFileSystem(image) ? 'fails' : undefined;
}
