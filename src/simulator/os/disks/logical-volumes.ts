/** Looks up LVM volume groups on disks, and the device paths that LVM and udev give their volumes. */
import type { Disk, LogicalVolume, VolumeGroup } from '../../hardware/types.ts';
import { guidOf, lvmIdOf } from '../stable-ids.ts';

const MIB = 2 ** 20;
export const EXTENT_BYTES = 4 * MIB;
/** The offset of the first extent. LVM stores its metadata before it. */
export const FIRST_EXTENT_BYTES = MIB;

/** The layout that `ceph-volume` creates on an OSD's disk: one volume group, filled by one volume. */
function osdGroup({ serial, device, sizeBytes }: Disk): VolumeGroup {
  const key = `osd ${serial ?? device}`;
  const extents = Math.floor((sizeBytes - FIRST_EXTENT_BYTES) / EXTENT_BYTES);
  const volume = {
    name: `osd-block-${guidOf(`${key} volume`).toLowerCase()}`,
    uuid: lvmIdOf(`${key} volume`),
    startBytes: FIRST_EXTENT_BYTES,
    sizeBytes: extents * EXTENT_BYTES,
  };
  return {
    name: `ceph-${guidOf(`${key} group`).toLowerCase()}`,
    uuid: lvmIdOf(`${key} group`),
    memberUuid: lvmIdOf(`${key} member`),
    extentBytes: EXTENT_BYTES,
    extents,
    volumes: [volume],
  };
}

/** The volume group on a disk, if there is one. */
export function groupOn(disk: Disk): VolumeGroup | undefined {
  return disk.group ?? (disk.isOsd ? osdGroup(disk) : undefined);
}

/** Every write to `/etc/pve` looks up the root volume, and few names have a dash. */
const doubleDashes = (name: string): string => (name.includes('-') ? name.replaceAll('-', '--') : name);

/** The device-mapper name, such as `pve-root`. Dashes within a name are doubled. */
function mapperName({ name }: Pick<VolumeGroup, 'name'>, volume: string): string {
  return `${doubleDashes(name)}-${doubleDashes(volume)}`;
}

/** The canonical device path, such as `/dev/mapper/pve-root`. */
export function mapperPath(group: Pick<VolumeGroup, 'name'>, volume: string): string {
  return `/dev/mapper/${mapperName(group, volume)}`;
}

/** All symlinks to a volume's device node, the canonical one first. */
export function volumeLinks(group: VolumeGroup, { name, uuid }: LogicalVolume): readonly string[] {
  const id = `${group.uuid}${uuid}`.replaceAll('-', '');
  return [
    mapperPath(group, name),
    `/dev/${group.name}/${name}`,
    `/dev/disk/by-id/dm-name-${mapperName(group, name)}`,
    `/dev/disk/by-id/dm-uuid-LVM-${id}`,
  ];
}

/** The byte offset of the group's physical volume; 0 if it is the whole disk. */
export function memberStart({ partitions = [] }: Disk, { partition }: VolumeGroup): number {
  const found = partitions.find(({ number }) => number === partition);
  return (found?.firstSector ?? 0) * 512;
}

/** The byte offset of a group's first extent on its disk. */
export function firstExtent(disk: Disk, group: VolumeGroup): number {
  return memberStart(disk, group) + FIRST_EXTENT_BYTES;
}

/** The fields of `BlockDevice` that locate it on a disk. */
interface DeviceLocation {
  readonly kind: string;
  readonly startBytes: number;
}

/** The group that has this disk or partition as its physical volume. */
export function groupAt(
  disk: Disk | undefined,
  { kind, startBytes }: DeviceLocation,
): VolumeGroup | undefined {
  const group = disk && groupOn(disk);
  const isMember =
    group &&
    kind === (group.partition === undefined ? 'disk' : 'partition') &&
    startBytes === memberStart(disk, group);
  return isMember ? group : undefined;
}

/**
 * Whether logical volumes keep this device busy. An OSD holds every device on its disk; other volumes hold their
 * partition and the disk itself.
 */
export function isHeldByVolumes(disk: Disk | undefined, location: DeviceLocation): boolean {
  if (disk?.isOsd || (groupAt(disk, location)?.volumes.length ?? 0) > 0) return true;
  return location.kind === 'disk' && (disk?.group?.volumes.length ?? 0) > 0;
}
