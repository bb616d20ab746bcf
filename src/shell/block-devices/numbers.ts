/** Major and minor numbers of block devices. */
import type { Disk } from '#simulator/hardware/types.ts';
import { deviceNodesOf } from '#simulator/os/disks/block-devices.ts';

export interface DeviceNumbers {
  readonly major: number;
  readonly minor: number;
}

const [SCSI_MAJOR, SCSI_MINORS, SCSI_DISKS] = [8, 16, 16] as const;
/** Majors for SCSI disks after the first 16, and for devices with dynamically allocated minors. */
const [MORE_SCSI_MAJOR, EXTENDED_MAJOR] = [65, 259] as const;
/** Major numbers of ZFS volumes and LVM volumes. */
export const [VOLUME_MAJOR, MAPPER_MAJOR] = [230, 252] as const;

/** Returns a SCSI disk's index: 0 for `sda`, 25 for `sdz`, 26 for `sdaa`. Returns undefined for other kinds of disk. */
function scsiIndex(device: string): number | undefined {
  const letters = /^sd([a-z]+)$/.exec(device)?.[1];
  if (letters === undefined) return undefined;
  return [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 96, 0) - 1;
}

function scsiNumbers(device: string, partition: number): DeviceNumbers | undefined {
  const index = scsiIndex(device);
  if (index === undefined || partition >= SCSI_MINORS) return undefined;
  const group = Math.floor(index / SCSI_DISKS);
  const major = group === 0 ? SCSI_MAJOR : MORE_SCSI_MAJOR + group - 1;
  return { major, minor: (index % SCSI_DISKS) * SCSI_MINORS + partition };
}

/**
 * Device numbers of disks, partitions and LVM volumes by path. Devices found at boot are numbered before later ones.
 */
export function diskNumbers(
  disks: readonly Disk[],
  system: Disk | undefined,
): ReadonlyMap<string, DeviceNumbers> {
  let extended = 0;
  const nodes = disks.flatMap((disk) => deviceNodesOf(disk).map((node) => ({ disk, ...node })));
  const whole = nodes.filter(({ device }) => device.kind === 'disk');
  const parts = nodes.filter(({ device }) => device.kind === 'partition');
  const volumes = nodes.filter(({ device }) => device.kind === 'volume');
  const installed = parts.filter(({ disk }) => disk === system);
  const made = parts.filter(({ disk }) => disk !== system);
  const ofDisks = [...whole, ...installed, ...made].map(({ disk, device, partition }) => {
    const numbers = scsiNumbers(disk.device, partition?.number ?? 0);
    return [device.path, numbers ?? { major: EXTENDED_MAJOR, minor: extended++ }] as const;
  });
  const ofVolumes = volumes
    .toSorted((a, b) => Number(b.disk === system) - Number(a.disk === system))
    .map(({ device }, minor) => [device.path, { major: MAPPER_MAJOR, minor }] as const);
  return new Map([...ofDisks, ...ofVolumes]);
}
