/** Parses the disk entries of a guest's configuration and resolves them to volumes on a host. */

import { activateVolume } from '../storage/activate.ts';
import { usableStorage } from '../storage/config.ts';
import { isShared } from '../storage/plugins.ts';
import type { StorageRefusal, StorageWorld, Volume, VolumeId } from '../storage/types.ts';
import { storageOf } from '../storage/volume-id.ts';
import { findVolume } from '../storage/volumes.ts';
import { type GuestConfig, guestConfig } from './config.ts';
import type { GuestsWorld, Vmid } from './types.ts';

/** Configuration keys for VM disks, container volumes and unused volumes. */
const DISK_KEY = /^(?:(?:scsi|virtio|ide|sata|unused|mp)\d+|efidisk0|tpmstate0|rootfs)$/;

export interface GuestDisk {
  /** The configuration key, such as `scsi0` or `rootfs`. */
  readonly key: string;
  /** The volume id, such as `vmdata:vm-100-disk-0`; `none` or `cdrom` for an empty drive; a path for a bind mount. */
  readonly volume: VolumeId;
  readonly options: Readonly<Record<string, string>>;
  readonly isCdrom: boolean;
  /** Whether storage replication includes the disk. False for CD-ROM drives and with `replicate=0`. */
  readonly isReplicated: boolean;
}

/** Parses a property string such as `name=eth0,bridge=vmbr0`. */
export function parseDeviceOptions(text: string): Readonly<Record<string, string>> {
  const options = text.split(',').filter(Boolean);
  return Object.fromEntries(
    options.map((option) => {
      const at = option.indexOf('=');
      return at < 0 ? [option, ''] : [option.slice(0, at), option.slice(at + 1)];
    }),
  );
}

/** Parses a disk entry such as `vmdata:vm-100-disk-0,discard=on,size=32G`. */
export function parseDiskEntry(key: string, text: string): GuestDisk {
  const [first = '', ...rest] = text.split(',');
  const named = /^(?:file|volume)=(.*)$/.exec(first)?.[1];
  const options = parseDeviceOptions(rest.join(','));
  const isCdrom = options.media === 'cdrom' || first === 'none';
  return {
    key,
    volume: named ?? first,
    options,
    isCdrom,
    isReplicated: options.replicate !== '0' && !isCdrom,
  };
}

/** Formats a disk entry: the volume, then its options sorted by name. */
export function formatDiskEntry({ volume, options }: Pick<GuestDisk, 'volume' | 'options'>): string {
  const names = Object.keys(options).sort();
  return [volume, ...names.map((word) => `${word}=${options[word]}`)].join(',');
}

/** Formats a size for the `size` option: `32G`, `4100M`. */
export function diskSizeText(bytes: number): string {
  const units = ['', 'K', 'M', 'G', 'T'];
  let [size, unit] = [bytes, 0];
  for (; size > 0 && size % 1024 === 0 && unit < units.length - 1; unit++) size /= 1024;
  return `${size}${units[unit]}`;
}

/** All disks of a configuration, sorted by key. */
export function guestDisks(config: GuestConfig): readonly GuestDisk[] {
  return Object.entries(config)
    .filter(([key]) => DISK_KEY.test(key))
    .map(([key, text]) => parseDiskEntry(key, text))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** The storage volumes that the guest uses. Excludes CD-ROM drives, unused volumes and bind mounts. */
export function attachedDisks(config: GuestConfig): readonly GuestDisk[] {
  return guestDisks(config).filter(
    ({ key, isCdrom, volume }) => !isCdrom && !key.startsWith('unused') && volume.includes(':'),
  );
}

/** The first storage that holds a disk of this VM although its content types do not include `images`. */
export function storageWithoutImages(
  world: StorageWorld,
  host: string,
  config: GuestConfig,
): string | undefined {
  return attachedDisks(config)
    .map(({ volume }) => storageOf(volume))
    .find((id) => {
      const storage = usableStorage(world, host, id);
      return storage.ok && !storage.value.content.includes('images');
    });
}

/** Returns the first disk that is unavailable on this host, with the reason; undefined if all are available. */
export function missingDisk(
  world: StorageWorld,
  host: string,
  config: GuestConfig,
): { readonly disk: GuestDisk; readonly refusal: StorageRefusal } | undefined {
  const images = guestDisks(config).filter(({ isCdrom, volume }) => isCdrom && volume.includes(':iso/'));
  for (const disk of [...attachedDisks(config), ...images]) {
    const found = activateVolume(world, host, disk.volume);
    if (!found.ok) return { disk, refusal: found.refusal };
  }
  return undefined;
}

/** The guest's boot volume on this host: the first attached disk that is not an EFI disk, TPM state or mount point. */
export function systemVolume(world: StorageWorld, host: string, config: GuestConfig): Volume | undefined {
  const [first] = attachedDisks(config).filter(({ key }) => !/^(?:efidisk|tpmstate|mp)\d+$/.test(key));
  const found = first && findVolume(world, host, first.volume);
  return found?.ok === true ? found.value : undefined;
}

/** Returns the running guest that has this volume open, if any. Checks this host, or all hosts for shared storage. */
export function guestUsingVolume(world: GuestsWorld, host: string, volume: VolumeId): Vmid | undefined {
  const storage = usableStorage(world, host, storageOf(volume));
  const isEverywhere = storage.ok && isShared(storage.value);
  const hosts = isEverywhere ? Object.keys(world.guests.running) : [host];
  return hosts
    .flatMap((other) => Object.values(world.guests.running[other] ?? {}).map((guest) => ({ other, guest })))
    .find(({ other, guest: { type, vmid } }) => {
      const config = guestConfig(world, other, type, vmid);
      return config !== undefined && attachedDisks(config).some((disk) => disk.volume === volume);
    })?.guest.vmid;
}
