/** Volume groups of disks, and the names of their volumes below /dev, as LVM and udev make them. */
import type { Disk, LogicalVolume, VolumeGroup } from '../../hardware/types.ts';
import { guidOf, lvmIdOf } from '../steady-ids.ts';

const MIB = 2 ** 20;
export const EXTENT_BYTES = 4 * MIB;
/** LVM keeps its own notes in front of the first extent. */
export const FIRST_EXTENT_BYTES = MIB;

/** What `ceph-volume` makes of a disk for an OSD: a group of its own, and one volume that fills it. */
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

/** The volume group that lies on a disk; undefined where there is none. */
export function groupOn(disk: Disk): VolumeGroup | undefined {
  return disk.group ?? (disk.isOsd ? osdGroup(disk) : undefined);
}

/** `pve-root`; a dash in a name is doubled. */
function mapperName({ name }: Pick<VolumeGroup, 'name'>, volume: string): string {
  return [name, volume].map((part) => part.replaceAll('-', '--')).join('-');
}

/** `/dev/mapper/pve-root`: how programs call it. */
export function mapperPath(group: Pick<VolumeGroup, 'name'>, volume: string): string {
  return `/dev/mapper/${mapperName(group, volume)}`;
}

/** All links to its device node, the name that programs use first. */
export function volumeLinks(group: VolumeGroup, { name, uuid }: LogicalVolume): readonly string[] {
  const id = `${group.uuid}${uuid}`.replaceAll('-', '');
  return [
    mapperPath(group, name),
    `/dev/${group.name}/${name}`,
    `/dev/disk/by-id/dm-name-${mapperName(group, name)}`,
    `/dev/disk/by-id/dm-uuid-LVM-${id}`,
  ];
}

/** Where the group's partition begins on the disk; 0 when it has all of it. */
export function memberStart({ partitions = [] }: Disk, { partition }: VolumeGroup): number {
  const found = partitions.find(({ number }) => number === partition);
  return (found?.firstSector ?? 0) * 512;
}

/** Where the first extent of a group begins on its disk. */
export function firstExtent(disk: Disk, group: VolumeGroup): number {
  return memberStart(disk, group) + FIRST_EXTENT_BYTES;
}

/** A place on a disk, as `BlockDevice` has it. */
interface Place {
  readonly kind: string;
  readonly startBytes: number;
}

/** The group that has this disk or partition as its physical volume. */
export function groupAt(disk: Disk | undefined, { kind, startBytes }: Place): VolumeGroup | undefined {
  const group = disk && groupOn(disk);
  const isMember =
    group &&
    kind === (group.partition === undefined ? 'disk' : 'partition') &&
    startBytes === memberStart(disk, group);
  return isMember ? group : undefined;
}

/** Do volumes of LVM hold this device: an OSD's all of its disk, others the partition they lie on? */
export function isHeldByVolumes(disk: Disk | undefined, place: Place): boolean {
  if (disk?.isOsd || (groupAt(disk, place)?.volumes.length ?? 0) > 0) return true;
  return place.kind === 'disk' && (disk?.group?.volumes.length ?? 0) > 0;
}
