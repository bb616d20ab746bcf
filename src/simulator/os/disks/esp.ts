/** EFI system partitions (ESPs). ZFS does not mirror them, so each disk of a boot mirror needs its own. */
import { readablePartitions } from '../../hardware/disks.ts';
import type { Disk, InstalledPart } from '../../hardware/types.ts';
import { SECTOR } from './block-devices.ts';

/** The path of the file that lists the ESPs which proxmox-boot-tool keeps in sync. */
export const ESP_LIST = '/etc/kernel/proxmox-boot-uuids';

/** The ESPs that the firmware finds on these disks. */
export function findEsps(disks: readonly Disk[]): InstalledPart[] {
  return disks
    .filter(({ isPulled }) => !isPulled)
    .flatMap((disk) => {
      const starts = readablePartitions(disk)
        .filter(({ type }) => type === 'EF00')
        .map(({ firstSector }) => firstSector * SECTOR);
      return (
        disk.installed?.filter(({ type, startBytes }) => type === 'vfat' && starts.includes(startBytes)) ?? []
      );
    });
}

/** Writes an ESP, replacing the one at the same position. */
export function writeEsp(disk: Disk, esp: InstalledPart): void {
  disk.installed = [...(disk.installed ?? []).filter(({ startBytes }) => startBytes !== esp.startBytes), esp];
}
