import type { World } from '#simulator/cluster.ts';
import { disksOf, findDisk } from '#simulator/hardware/disks.ts';
import type { Disk, Partition } from '#simulator/hardware/types.ts';
import { blockDevice, partitionDevice } from '#simulator/os/disks/block-devices.ts';
import { contentsOf } from '../block-devices/contents.ts';
import { smartDisk } from '../programs/block/smart-text.ts';

/** `/nodes/NODE/disks/list`: a disk of this node. Sizes in bytes, flags 0 or 1. */
export type DiskRow = {
  /** The device path, e.g. `/dev/sda`. */
  readonly devpath: string;
  readonly by_id_link: string;
  readonly type: 'hdd' | 'nvme' | 'ssd';
  /** The disk's usage, such as `ZFS` or `LVM`; absent if unused. */
  readonly used?: string;
  readonly size: number;
  readonly gpt: number;
  readonly mounted: number;
  readonly model: string;
  readonly serial: string;
  readonly health: string;
  readonly wearout: string;
};

function usedFor(world: World, host: string, disk: Disk): string | undefined {
  if (disk.isOsd) return 'LVM';
  // The first partition with a known usage determines the disk's.
  if (disk.partitions?.[0]?.type === 'EF02') return 'BIOS boot';
  const partitions = (disk.partitions ?? []).map((partition) => partitionDevice(disk, partition));
  const whole = blockDevice(world, host, `/dev/${disk.device}`);
  const types = [...partitions, ...(whole ? [whole] : [])].map(
    (device) => contentsOf(world, host, device)?.type,
  );
  if (types.includes('zfs_member')) return 'ZFS';
  const other = types.find((type) => type !== undefined);
  return other ?? (partitions.length > 0 ? 'partitions' : undefined);
}

function typeOf({ device, isRotational }: Disk): DiskRow['type'] {
  if (device.startsWith('nvme')) return 'nvme';
  return isRotational ? 'hdd' : 'ssd';
}

/** A node's disks, sorted by name, without pulled ones. */
export function diskRows(world: World, node: string): DiskRow[] {
  return disksOf(world, node)
    .filter(({ isPulled }) => !isPulled)
    .map((disk) => ({
      devpath: `/dev/${disk.device}`,
      by_id_link: `/dev/disk/by-id/${disk.byId}`,
      type: typeOf(disk),
      used: usedFor(world, node, disk),
      size: disk.sizeBytes,
      gpt: Number(disk.table !== undefined),
      mounted: 0,
      model: disk.model ?? 'unknown',
      serial: disk.serial ?? 'unknown',
      health: smartDisk(disk).isFailing ? 'FAILED!' : 'PASSED',
      wearout: 'N/A',
    }))
    .sort((a, b) => (a.devpath < b.devpath ? -1 : 1));
}

/** A partition in `/nodes/NODE/disks/list` with `include-partitions`. */
export type PartitionRow = Pick<DiskRow, 'devpath' | 'used' | 'size'>;

const PARTITION_USES: Readonly<Record<string, string>> = {
  EF02: 'BIOS boot',
  EF00: 'EFI',
  BF07: 'ZFS reserved',
};
const CONTENT_USES: Readonly<Record<string, string>> = { zfs_member: 'ZFS', LVM2_member: 'LVM' };

function partitionRow(world: World, node: string, disk: Disk, partition: Partition): PartitionRow {
  const device = partitionDevice(disk, partition);
  const content = contentsOf(world, node, device)?.type;
  const used = PARTITION_USES[partition.type] ?? (content && (CONTENT_USES[content] ?? content));
  return { devpath: device.path, used, size: device.sizeBytes };
}

export function partitionRows(world: World, node: string, devpath: string): PartitionRow[] {
  const disk = findDisk(world, node, devpath.replace('/dev/', ''));
  return disk?.partitions?.map((partition) => partitionRow(world, node, disk, partition)) ?? [];
}
