/** Resolves the disk arguments of a VM: a new volume with a size in GiB, an existing volume or an empty drive. */
import type { Context } from '../kernel/types.ts';
import { formatSize } from '../settings/values.ts';
import { allocateVolume } from '../storage/allocate.ts';
import type { StorageResult, VolumeId } from '../storage/types.ts';
import { findVolume } from '../storage/volumes.ts';
import { CLOUD_INIT_BYTES } from './cloud-init-drive.ts';
import { formatDiskEntry, parseDiskEntry } from './disks.ts';
import type { GuestsWorld, Vmid } from './types.ts';

const MIB = 2 ** 20;
const KIB = 2 ** 10;
/** EFI variables and TPM state have a fixed size, whatever size is requested. */
const FIXED_BYTES: Readonly<Record<string, number>> = { efidisk0: MIB, tpmstate0: 4 * MIB };

/** Parses a request for a new volume, such as `vmdata:32` (GiB). The storage is optional. */
export function parseVolumeRequest(
  volume: string,
): { readonly storage: string | undefined; readonly sizeBytes: number } | undefined {
  const [, storage, size] = /^(?:([^/:\s]+):)?(\d+(?:\.\d+)?)$/.exec(volume) ?? [];
  return size === undefined ? undefined : { storage, sizeBytes: Math.ceil(Number(size) * MIB) * KIB };
}

/** The storage in a request such as `vmdata:cloudinit`; undefined for other disks. */
export function cloudInitStorage(volume: string, fallback = ''): string | undefined {
  const found = /^(?:([^/:\s]+):)?cloudinit$/.exec(volume);
  return found ? (found[1] ?? fallback) : undefined;
}

export interface VmDisk {
  /** The value for the VM's configuration file. */
  readonly text: string;
  /** The newly allocated volume, if any. */
  readonly made?: VolumeId;
}

/** Resolves a disk argument and allocates its volume if needed. `storage` is the default storage for new volumes. */
export function makeVmDisk<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  vmid: Vmid,
  { key, text, storage }: { readonly key: string; readonly text: string; readonly storage?: string },
): StorageResult<VmDisk> {
  const { volume, options } = parseDiskEntry(key, text);
  const { format: _, size: __, ...kept } = options;
  if (volume === 'none' || volume === 'cdrom') {
    return { ok: true, value: { text: formatDiskEntry({ volume, options: kept }) } };
  }
  const own = cloudInitStorage(volume, storage);
  if (own !== undefined) {
    const name = `vm-${vmid}-cloudinit`;
    const made = allocateVolume(ctx, host, {
      storage: own,
      vmid,
      format: 'raw',
      sizeBytes: CLOUD_INIT_BYTES,
      name,
    });
    if (!made.ok) return made;
    const written = formatDiskEntry({ volume: made.value, options: { ...kept, media: 'cdrom' } });
    return { ok: true, value: { text: written, made: made.value } };
  }
  const asked = parseVolumeRequest(volume);
  if (!asked) {
    const found = findVolume(ctx.world, host, volume);
    if (!found.ok) return found;
    const size = formatSize(found.value.sizeBytes);
    return { ok: true, value: { text: formatDiskEntry({ volume, options: { ...kept, size } }) } };
  }
  const sizeBytes = FIXED_BYTES[key] ?? asked.sizeBytes;
  const on = asked.storage ?? storage ?? '';
  const made = allocateVolume(ctx, host, { storage: on, vmid, format: 'raw', sizeBytes });
  if (!made.ok) return made;
  const written = formatDiskEntry({
    volume: made.value,
    options: { ...kept, size: formatSize(sizeBytes) },
  });
  return { ok: true, value: { text: written, made: made.value } };
}
