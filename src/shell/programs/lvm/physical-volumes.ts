/** Lists the LVM physical volumes of a host with their volume groups. */
import type { World } from '#simulator/cluster.ts';
import { disksOf, partitionName } from '#simulator/hardware/disks.ts';
import type { Disk, VolumeGroup } from '#simulator/hardware/types.ts';
import { SECTOR } from '#simulator/os/disks/block-devices.ts';
import { diskMounts } from '#simulator/os/disks/disk-file-systems.ts';
import { groupOn, mapperPath } from '#simulator/os/disks/logical-volumes.ts';

export interface PhysicalVolume {
  readonly group: VolumeGroup;
  /** The device path, e.g. `/dev/nvme0n1p3` or `/dev/sdb`. */
  readonly path: string;
  /** Size of the partition or disk. */
  readonly deviceBytes: number;
  /** Total size of the extents. */
  readonly bytes: number;
  readonly usedBytes: number;
  /** Names of the logical volumes in use by the system, an OSD or a mount. */
  readonly open: readonly string[];
}

/** Path and size of the group's disk or partition. Undefined if the partition no longer exists. */
function backingDeviceOf(
  disk: Disk,
  { partition }: VolumeGroup,
): Pick<PhysicalVolume, 'path' | 'deviceBytes'> | undefined {
  if (partition === undefined) return { path: `/dev/${disk.device}`, deviceBytes: disk.sizeBytes };
  const found = disk.partitions?.find(({ number }) => number === partition);
  const path = `/dev/${partitionName(disk.device, partition)}`;
  return found && { path, deviceBytes: found.sectors * SECTOR };
}

/** The physical volumes of a host, sorted by path. */
export function physicalVolumesOf(world: World, host: string): readonly PhysicalVolume[] {
  const members = disksOf(world, host).flatMap((disk): PhysicalVolume[] => {
    const group = disk.isPulled ? undefined : groupOn(disk);
    const backingDevice = group && backingDeviceOf(disk, group);
    if (!backingDevice) return [];
    const usedBytes = group.volumes.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    const { root, swap } = world.hardware.hosts[host]?.systemDisk ?? {};
    const used = [root, swap, ...diskMounts(world, host).map(({ source }) => source)];
    const open = group.volumes
      .map(({ name }) => name)
      .filter((name) => disk.isOsd || used.includes(mapperPath(group, name)));
    return [{ group, ...backingDevice, bytes: group.extents * group.extentBytes, usedBytes, open }];
  });
  return members.sort((a, b) => (a.path < b.path ? -1 : 1));
}
