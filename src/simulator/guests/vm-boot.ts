/** The boot order of a VM's drives and network cards. */

import { deviceKeys } from '../settings/guest-options.ts';
import { readProperties } from '../settings/property-string.ts';
import { splitList } from '../settings/values.ts';
import type { GuestConfig } from './config-text.ts';
import { type GuestDisk, parseDiskEntry } from './disks.ts';

/** All valid drive names, the bootable ones first. */
export const DRIVE_NAMES: readonly string[] = deviceKeys('qemu', 'disk');

/** The boot order of a new VM: its first disk, first CD drive and first network card. */
export function defaultBootOrder(config: GuestConfig): readonly string[] {
  const drives = DRIVE_NAMES.slice(0, -2).flatMap((name) =>
    config[name] === undefined ? [] : [parseDiskEntry(name, config[name])],
  );
  const disk = drives.find(({ isCdrom }) => !isCdrom)?.key;
  const cdrom = drives.find(({ isCdrom, volume }) => isCdrom && !volume.includes('-cloudinit'))?.key;
  const card = deviceKeys('qemu', 'net').find((name) => config[name] !== undefined);
  return [disk, cdrom, card].filter((name) => name !== undefined);
}

/** Formats the `boot` setting, such as `order=scsi0;net0`. Empty if there are no devices. */
export function writeBootOrder(devices: readonly string[]): string {
  return devices.length === 0 ? '' : `order=${devices.join(';')}`;
}

/** Parses the `boot` setting into a list of devices. */
export function bootOrder(config: GuestConfig): readonly string[] {
  return splitList(readProperties(config.boot).order);
}

/** The first disk in the boot order, ignoring CD drives. */
export function bootDisk(config: GuestConfig): GuestDisk | undefined {
  return bootOrder(config)
    .flatMap((name) => {
      const text = config[name];
      return text === undefined || !DRIVE_NAMES.includes(name) ? [] : [parseDiskEntry(name, text)];
    })
    .find(({ isCdrom }) => !isCdrom);
}
