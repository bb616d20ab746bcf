/** A host's disks: lookup, hot-plugging, fault injection and partition tables. */
import type { Context } from '../kernel/types.ts';
import './events.ts';
import type { Disk, HardwareWorld, Partition, PartitionTable } from './types.ts';

/** All disks of a host: the data disks, then the system disk. */
export function disksOf(world: HardwareWorld, host: string): readonly Disk[] {
  const machine = world.hardware.hosts[host];
  return machine?.systemDisk ? [...machine.disks, machine.systemDisk] : (machine?.disks ?? []);
}

/** Finds a disk by device name (`sda`), even if it has been pulled. */
export function findDisk(world: HardwareWorld, host: string, device: string): Disk | undefined {
  const machine = world.hardware.hosts[host];
  const found = machine?.disks.find((disk) => disk.device === device);
  return found ?? (machine?.systemDisk?.device === device ? machine.systemDisk : undefined);
}

/** Name of a partition's device node: `sda1`, `nvme0n1p1`. */
export function partitionName(device: string, number: number): string {
  return /\d$/.test(device) ? `${device}p${number}` : `${device}${number}`;
}

export function pullDisk(ctx: Context<HardwareWorld>, host: string, device: string): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk || disk.isPulled) return;
  disk.isPulled = true;
  ctx.emit('hardware.disk-pulled', { disk: device }, host);
}

/** Reinserts a pulled disk, with its old name and content. */
export function plugDisk(ctx: Context<HardwareWorld>, host: string, device: string): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk?.isPulled) return;
  delete disk.isPulled;
  rereadTable(ctx, host, device);
  ctx.emit('hardware.disk-plugged', { disk: device }, host);
}

/**
 * Sets a disk's error rates in percent; 0 is healthy. The event is emitted before the change, so that continuous
 * workloads can first account for their writes up to now.
 */
export function setDiskErrors(
  ctx: Context<HardwareWorld>,
  host: string,
  device: string,
  { readPercent, writePercent }: { readonly readPercent: number; readonly writePercent: number },
): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk) return;
  ctx.emit('hardware.disk-errors', { disk: device, readPercent, writePercent }, host);
  disk.readErrorPercent = readPercent;
  disk.writeErrorPercent = writePercent;
}

export function slowDisk(ctx: Context<HardwareWorld>, host: string, device: string, ms: number): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk) return;
  disk.slowMs = ms;
  ctx.emit('hardware.disk-slow', { disk: device, ms }, host);
}

/** A random GUID (version 4), in capitals. */
export function randomGuid(ctx: Pick<Context<HardwareWorld>, 'randomInt'>): string {
  const digits = Array.from({ length: 8 }, () =>
    ctx.randomInt('hardware.guid', 0, 0xffff).toString(16).padStart(4, '0'),
  ).join('');
  const variant = (8 + (Number.parseInt(digits[16] ?? '0', 16) % 4)).toString(16);
  const groups = [digits.slice(0, 8), digits.slice(8, 12), `4${digits.slice(13, 16)}`];
  return [...groups, variant + digits.slice(17, 20), digits.slice(20)].join('-').toUpperCase();
}

/** Replaces or removes the partition table on the disk. The kernel keeps using the table it last read. */
export function writeTable(
  ctx: Context<HardwareWorld>,
  host: string,
  device: string,
  table: PartitionTable | undefined,
): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk) return;
  if (table && table.intact.length > 0) disk.table = table;
  else delete disk.table;
}

/**
 * The partitions that the kernel finds on a disk. It requires a protective MBR and reads the main GPT
 * (`find_valid_gpt()` in block/partitions/efi.c).
 */
export function readablePartitions({ table }: Pick<Disk, 'table'>): readonly Partition[] {
  const isReadable = table?.intact.includes('protective-mbr') && table.intact.includes('main');
  return isReadable ? (table?.partitions ?? []) : [];
}

/** Sets the kernel's view of the disk's partitions. */
export function setKnownPartitions(
  ctx: Context<HardwareWorld>,
  host: string,
  device: string,
  partitions: readonly Partition[],
): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk) return;
  if (partitions.length > 0) disk.partitions = partitions;
  else delete disk.partitions;
  ctx.emit('hardware.partitioned', { disk: device }, host);
}

/** Makes the kernel reread the partition table. The caller decides whether that is allowed while the disk is in use. */
export function rereadTable(ctx: Context<HardwareWorld>, host: string, device: string): void {
  const disk = findDisk(ctx.world, host, device);
  if (disk && (disk.table || disk.partitions))
    setKnownPartitions(ctx, host, device, readablePartitions(disk));
}
