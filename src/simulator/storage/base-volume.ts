/** Volumes of templates, and the clones that share their blocks (`vdisk_create_base`, `vdisk_clone`). */
import type { Context } from '../kernel/types.ts';
import { unusedVolumeName } from './allocate.ts';
import { usableStorage } from './config.ts';
import type { StorageResult, StorageWorld, VolumeId } from './types.ts';
import { findGuestDisk, volumesOf } from './volumes.ts';

/** Converts a volume to the read-only base volume of a template. Returns its new id. */
export function makeBase<W extends StorageWorld>(
  ctx: Context<W>,
  host: string,
  id: VolumeId,
): StorageResult<VolumeId> {
  const found = findGuestDisk(ctx.world, host, id);
  return found.ok ? found.value.plugin.makeBase(ctx, host, found.value.volume) : found;
}

/** Creates a linked clone of a base volume for guest `vmid`. */
export function cloneBase<W extends StorageWorld>(
  ctx: Context<W>,
  host: string,
  base: VolumeId,
  vmid: string,
): StorageResult<VolumeId> {
  const found = findGuestDisk(ctx.world, host, base);
  if (!found.ok) return found;
  const { plugin, volume } = found.value;
  const usable = usableStorage(ctx.world, host, volume.storage);
  if (!usable.ok) return usable;
  const format = volume.format === 'subvol' ? 'subvol' : 'raw';
  const name = unusedVolumeName(volumesOf(ctx.world, host, usable.value), { format, vmid });
  return plugin.cloneBase(ctx, host, volume, name);
}
