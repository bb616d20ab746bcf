/** GUID partition tables: their location on a disk, the layout that ZFS creates, and the effect of overwriting them. */
import { disksOf, findDisk, randomGuid, rereadTable, writeTable } from '../../hardware/disks.ts';
import type { Disk, InstalledPart, PartitionTable, TablePart } from '../../hardware/types.ts';
import type { Context } from '../../kernel/types.ts';
import type { OsWorld } from '../types.ts';
import { diskKey, SECTOR } from './block-devices.ts';
import { memberStart } from './logical-volumes.ts';

/** Sectors in front of the first partition: protective MBR, header, 128 entries. */
const FRONT = 34;
/** Sectors of the backup at the end: 128 entries, header. */
const BACK = 33;

export const TABLE_ENTRIES = 128;

/** All parts of an intact table. */
export const WHOLE_TABLE: readonly TablePart[] = ['protective-mbr', 'main', 'backup'];

/** The number of whole sectors on a disk. */
export function sectorsOf({ sizeBytes }: Pick<Disk, 'sizeBytes'>): number {
  return Math.floor(sizeBytes / SECTOR);
}

/** First and last sector that partitions may have. */
export function usableSectors(disk: Pick<Disk, 'sizeBytes'>): {
  readonly first: number;
  readonly last: number;
} {
  return { first: FRONT, last: sectorsOf(disk) - BACK - 1 };
}

/** Bytes [from, to) of each part of the table. */
export function tableByteRanges(
  disk: Pick<Disk, 'sizeBytes'>,
): Readonly<Record<TablePart, { readonly from: number; readonly to: number }>> {
  const end = sectorsOf(disk);
  return {
    'protective-mbr': { from: 0, to: SECTOR },
    main: { from: SECTOR, to: FRONT * SECTOR },
    backup: { from: (end - BACK) * SECTOR, to: end * SECTOR },
  };
}

/** The partition alignment of ZFS, and the start of its first partition: 1 MiB, in sectors. */
const GRID = 2048;
/** Sectors of the partition that ZFS leaves at the end of a whole disk. */
const PARTITION_9 = 16384;

/** The name that libefi gives to a partition of ZFS. */
function zfsName(ctx: Pick<Context<OsWorld>, 'randomInt'>): string {
  const parts = Array.from({ length: 4 }, () => ctx.randomInt('os.zfs-partition', 0, 0xffff));
  return `zfs-${parts.map((part) => part.toString(16).padStart(4, '0')).join('')}`;
}

/**
 * Partitions a disk as ZFS does for a whole-disk vdev (`zpool_label_disk()`): partition 1 for data, and partition 9
 * with 8 MiB at the end. The kernel rereads the table at once.
 */
export function partitionWholeDisk(ctx: Context<OsWorld>, host: string, device: string): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk) return;
  const ninth = Math.floor((sectorsOf(disk) - FRONT - PARTITION_9 + 1) / GRID) * GRID;
  const [diskGuid, first, last] = [randomGuid(ctx), randomGuid(ctx), randomGuid(ctx)];
  const sectors = ninth - GRID;
  writeTable(ctx, host, device, {
    diskGuid,
    partitions: [
      { number: 1, firstSector: GRID, sectors, type: 'BF01', name: zfsName(ctx), guid: first },
      { number: 9, firstSector: ninth, sectors: PARTITION_9, type: 'BF07', name: '', guid: last },
    ],
    intact: WHOLE_TABLE,
  });
  discardFileSystemsIn(disk, 0, FRONT * SECTOR);
  rereadTable(ctx, host, device);
}

/** Whether programs can read the table, which needs the protective MBR and the main or backup copy. */
export function hasReadableTable({ table }: Pick<Disk, 'table'>): boolean {
  const intact = table?.intact ?? [];
  return intact.includes('protective-mbr') && (intact.includes('main') || intact.includes('backup'));
}

/** The table after bytes [from, to) of its disk were overwritten. */
function tableAfter(disk: Disk, from: number, to: number): PartitionTable | undefined {
  const { table } = disk;
  if (!table) return undefined;
  const ranges = tableByteRanges(disk);
  const intact = table.intact.filter((part) => ranges[part].to <= from || to <= ranges[part].from);
  return { ...table, intact };
}

/** Destroys the table parts and file systems in an overwritten range of a disk. */
export function discardOverwritten(
  ctx: Context<OsWorld>,
  host: string,
  { medium, from, to }: { readonly medium: string; readonly from: number; readonly to: number },
): void {
  const disk = disksOf(ctx.world, host).find((each) => diskKey(each) === medium);
  if (!disk) return;
  const { table } = disk;
  const left = tableAfter(disk, from, to);
  if (left && left.intact.length < (table?.intact.length ?? 0)) writeTable(ctx, host, disk.device, left);
  discardFileSystemsIn(disk, from, to);
}

/** The size of the area at the start of a partition or volume that holds its signature. */
const SIGNATURE_BYTES = 4096;

/** Removes the file systems whose superblock is within the overwritten bytes [from, to). */
export function discardFileSystemsIn(disk: Disk, from: number, to: number): void {
  const isHit = ({ startBytes }: InstalledPart) => from < startBytes + SIGNATURE_BYTES && startBytes < to;
  if (disk.installed?.some(isHit)) disk.installed = disk.installed.filter((part) => !isHit(part));
  const start = disk.group && !disk.installed ? memberStart(disk, disk.group) : undefined;
  if (start !== undefined && from < start + SIGNATURE_BYTES && start < to) delete disk.group;
  const left = disk.fileSystems?.filter((each) => !isSuperblockHit(each.startBytes, from, to)) ?? [];
  if (left.length > 0) disk.fileSystems = left;
  else delete disk.fileSystems;
}

/** The byte range of the primary superblock of an ext file system. */
const SUPERBLOCK = { from: 1024, to: 2048 } as const;

function isSuperblockHit(startBytes: number, from: number, to: number): boolean {
  return from < startBytes + SUPERBLOCK.to && startBytes + SUPERBLOCK.from < to;
}
