/** Detects busy disks, and updates the kernel's partitions after the table has changed. */
import type { World } from '#simulator/cluster.ts';
import { findDisk, readablePartitions, rereadTable, setKnownPartitions } from '#simulator/hardware/disks.ts';
import type { Disk, Partition } from '#simulator/hardware/types.ts';
import { blockDevice, partitionDevice } from '#simulator/os/disks/block-devices.ts';
import { mountsOfDevice } from '#simulator/os/disks/disk-file-systems.ts';
import { isHeldByVolumes } from '#simulator/os/disks/logical-volumes.ts';
import { isHeldBySystem } from '#simulator/os/disks/system-disk.ts';
import { isOpenedByPool } from '#simulator/zfs/pool/labels.ts';
import type { ShellContext } from '../types.ts';

/** Checks whether the device or one of its partitions is mounted or in use by the system, a ZFS pool or an OSD. */
export function isBusy(world: World, host: string, path: string): boolean {
  const device = blockDevice(world, host, path);
  return (
    isHeldBySystem(world.hardware.hosts[host], device) ||
    isOpenedByPool(world, host, path) ||
    (device !== undefined && isHeldByVolumes(findDisk(world, host, device.disk ?? ''), device)) ||
    (device !== undefined && mountsOfDevice(world, host, device).length > 0)
  );
}

/** `BLKRRPART`: rereads the partition table. Returns false without changes if the disk is busy. */
export function rereadUnlessBusy(ctx: ShellContext, host: string, device: string): boolean {
  if (isBusy(ctx.world, host, `/dev/${device}`)) return false;
  rereadTable(ctx, host, device);
  return true;
}

function busyPartitions(world: World, host: string, disk: Disk): readonly Partition[] {
  return (disk.partitions ?? []).filter((known) => isBusy(world, host, partitionDevice(disk, known).path));
}

/**
 * Checks whether two partitions have the same number and first sector, which is the condition for resizing a busy
 * one.
 */
function isSameStart(one: Partition, other: Partition): boolean {
  return one.number === other.number && one.firstSector === other.firstSector;
}

function overlap(one: Partition, other: Partition): boolean {
  return (
    one.firstSector < other.firstSector + other.sectors && other.firstSector < one.firstSector + one.sectors
  );
}

/**
 * Updates the kernel's partitions one by one (`BLKPG`). Busy ones are kept, and resized if their start is unchanged.
 * Returns the numbers of those that could not be updated.
 */
export function probePartitions(ctx: ShellContext, host: string, device: string): readonly number[] {
  const disk = findDisk(ctx.world, host, device);
  if (!disk) return [];
  const written = readablePartitions(disk);
  const stuck = busyPartitions(ctx.world, host, disk).filter(
    (known) => !written.some((next) => isSameStart(next, known)),
  );
  const next = written.filter(
    (each) => !stuck.some((old) => old.number === each.number || overlap(old, each)),
  );
  const failed = written.filter((each) => !next.includes(each));
  setKnownPartitions(
    ctx,
    host,
    device,
    [...stuck, ...next].sort((a, b) => a.number - b.number),
  );
  return [...new Set([...stuck, ...failed].map(({ number }) => number))].sort((a, b) => a - b);
}
