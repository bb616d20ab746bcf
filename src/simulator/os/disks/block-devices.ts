/** Disks, partitions and files as block devices. */
import { partitionName } from '../../hardware/disks.ts';
import type { Disk, Partition, SystemDisk } from '../../hardware/types.ts';
import type { Context } from '../../kernel/types.ts';
import { byteLength } from '../files/content.ts';
import { normalise } from '../files/paths.ts';
import type { OsWorld } from '../types.ts';
import { groupOn, mapperPath, volumeLinks } from './logical-volumes.ts';

export interface BlockDevice {
  /** A stable id of the underlying disk or file: its serial number, or `file:<path>`. */
  readonly medium: string;
  /** The offset on the medium. */
  readonly startBytes: number;
  /** The path that programs use: `/dev/sda`, `/dev/sda1`, `/dev/mapper/pve-root`, `/root/d1`. */
  readonly path: string;
  readonly kind: 'disk' | 'partition' | 'volume' | 'file';
  readonly sizeBytes: number;
  readonly logicalSectorBytes: number;
  readonly physicalSectorBytes: number;
  readonly isRotational: boolean;
  /** The device name of the underlying disk. */
  readonly disk?: string;
}

/** The sector size used in partition tables. */
export const SECTOR = 512;

/** A stable id for a disk: its serial number, or its device name if it has none. */
export function diskKey({ serial, device }: Disk): string {
  return serial ?? device;
}

function diskDevice(disk: Disk): BlockDevice {
  return {
    medium: diskKey(disk),
    startBytes: 0,
    path: `/dev/${disk.device}`,
    kind: 'disk',
    sizeBytes: disk.sizeBytes,
    logicalSectorBytes: disk.sectorBytes,
    physicalSectorBytes: disk.physicalSectorBytes ?? disk.sectorBytes,
    isRotational: disk.isRotational ?? false,
    disk: disk.device,
  };
}

/** The block device of a partition. */
export function partitionDevice(disk: Disk, { number, firstSector, sectors }: Partition): BlockDevice {
  return {
    ...diskDevice(disk),
    startBytes: firstSector * SECTOR,
    path: `/dev/${partitionName(disk.device, number)}`,
    kind: 'partition',
    sizeBytes: sectors * SECTOR,
  };
}

/** A device node and the links that udev makes to it. */
export interface DeviceNode {
  readonly device: BlockDevice;
  /** The real node, if `device.path` is a link: `/dev/dm-0`. Numbered per disk. */
  readonly path?: string;
  readonly links: readonly string[];
  readonly partition?: Partition;
}

function partitionNode(disk: Disk, byId: string, partition: Partition): DeviceNode {
  const { number, guid, name } = partition;
  const byLabel = name === '' ? [] : [`/dev/disk/by-partlabel/${name.replaceAll(' ', '\\x20')}`];
  const links = [`${byId}-part${number}`, ...byLabel, `/dev/disk/by-partuuid/${guid.toLowerCase()}`];
  return { device: partitionDevice(disk, partition), links, partition };
}

function volumeNodes(disk: Disk): readonly DeviceNode[] {
  const group = groupOn(disk);
  if (!group) return [];
  return group.volumes.map((volume, minor) => {
    const { name, startBytes, sizeBytes } = volume;
    const path = mapperPath(group, name);
    const device: BlockDevice = { ...diskDevice(disk), startBytes, path, kind: 'volume', sizeBytes };
    return { device, path: `/dev/dm-${minor}`, links: volumeLinks(group, volume) };
  });
}

/**
 * The device nodes of a disk, its partitions (as the kernel sees them) and its LVM volumes. Empty if the disk is
 * pulled.
 */
export function deviceNodesOf(disk: Disk): readonly DeviceNode[] {
  if (disk.isPulled) return [];
  const byId = `/dev/disk/by-id/${disk.byId.replace('/dev/disk/by-id/', '')}`;
  const group = groupOn(disk);
  const memberLinks = (partition?: number) =>
    group && group.partition === partition ? [`/dev/disk/by-id/lvm-pv-uuid-${group.memberUuid}`] : [];
  const parts = (disk.partitions ?? []).map((partition) => {
    const node = partitionNode(disk, byId, partition);
    return { ...node, links: [...node.links, ...memberLinks(partition.number)] };
  });
  return [{ device: diskDevice(disk), links: [byId, ...memberLinks()] }, ...parts, ...volumeNodes(disk)];
}

/** Whether both refer to the same location on the same disk or file. */
export function isSameDevice(one: BlockDevice, other: BlockDevice): boolean {
  return one.medium === other.medium && one.startBytes === other.startBytes && one.kind === other.kind;
}

/** Emits `device.overwritten` for bytes [from, to) of a device. */
export function emitOverwritten(
  ctx: Context<OsWorld>,
  host: string,
  { medium, startBytes }: Pick<BlockDevice, 'medium' | 'startBytes'>,
  from: number,
  to: number,
): void {
  ctx.emit('device.overwritten', { medium, from: startBytes + from, to: startBytes + to }, host);
}

/** Treats a regular file as a device, following symlinks. */
function fileDevice(world: OsWorld, host: string, path: string): BlockDevice | undefined {
  const node = world.os[host]?.files[path];
  if (node?.kind === 'symlink') return fileDevice(world, host, normalise(node.content, `${path}/..`));
  if (node?.kind !== 'file') return undefined;
  return {
    medium: `file:${path}`,
    startBytes: 0,
    path,
    kind: 'file',
    sizeBytes: byteLength(node.content),
    logicalSectorBytes: SECTOR,
    physicalSectorBytes: SECTOR,
    isRotational: false,
  };
}

/** Resolves a device path or udev link on one disk, unless it is pulled. */
function deviceOn(disk: Disk, path: string): BlockDevice | undefined {
  const group = disk.isOsd ? undefined : disk.group?.name;
  const isVolume = group && (path.startsWith(`/dev/${group}/`) || path.startsWith('/dev/mapper/'));
  if (path.startsWith('/dev/disk/') || isVolume || (disk.isOsd && OSD_LINK.test(path)))
    return deviceNodesOf(disk).find(({ links }) => links.includes(path))?.device;
  if (disk.isPulled || !path.startsWith(`/dev/${disk.device}`)) return undefined;
  if (path === `/dev/${disk.device}`) return diskDevice(disk);
  const found = disk.partitions?.find(({ number }) => path === `/dev/${partitionName(disk.device, number)}`);
  return found && partitionDevice(disk, found);
}

/** Resolves a device path or udev link on the system disk. */
function systemDevice(disk: SystemDisk, path: string): BlockDevice | undefined {
  const isNamed =
    path.startsWith(`/dev/${disk.device}`) || SYSTEM_DISK_LINK.test(path) || path.includes(disk.byId);
  if (!isNamed) return undefined;
  return deviceNodesOf(disk).find((node) => [node.device.path, node.path, ...node.links].includes(path))
    ?.device;
}

/** Links to the volume of an OSD. */
const OSD_LINK = /^\/dev\/(?:mapper\/)?ceph-/;

/** Links that only volumes and partitions have. A quick test that avoids the full search for most paths. */
const SYSTEM_DISK_LINK = /^\/dev\/(?:dm-|mapper\/|pve\/|disk\/by-(?:part|id\/(?:dm|lvm)-))/;

/** Resolves a path to a block device; undefined if there is none, as for a wrong name or a pulled disk. */
export function blockDevice(world: OsWorld, host: string, path: string): BlockDevice | undefined {
  const plain = normalise(path);
  if (!plain.startsWith('/dev/')) return fileDevice(world, host, plain);
  const machine = world.hardware.hosts[host];
  for (const disk of machine?.disks ?? []) {
    const found = deviceOn(disk, plain);
    if (found) return found;
  }
  return machine?.systemDisk && systemDevice(machine.systemDisk, plain);
}

/** Sequential throughput in bytes per second. Files count as solid-state. */
const SPEED = { rotational: 180_000_000, solid: 500_000_000 } as const;

export function bytesPerSecond({ isRotational }: Pick<BlockDevice, 'isRotational'>): number {
  return isRotational ? SPEED.rotational : SPEED.solid;
}

declare module '../../kernel/types.ts' {
  interface EventMap {
    /** Bytes [from, to) of a medium were overwritten directly, bypassing any file system or pool on it. */
    'device.overwritten': { medium: string; from: number; to: number };
  }
}
