/** Edits partition tables by the rules of gdisk (`GPTData` of gpt.cc). Sectors are 512 bytes. */
import type { Disk, Partition } from '../../hardware/types.ts';
import { TABLE_ENTRIES, usableSectors } from './partition-tables.ts';

/** A partition table that is being edited, and its disk. */
export interface PartitionDraft {
  readonly disk: Pick<Disk, 'sizeBytes'>;
  readonly partitions: readonly Partition[];
}

/** An inclusive range of sectors. */
export interface SectorRange {
  readonly first: number;
  readonly last: number;
}

export function lastSectorOf({ firstSector, sectors }: Pick<Partition, 'firstSector' | 'sectors'>): number {
  return firstSector + sectors - 1;
}

/** The unallocated sector ranges, in ascending order. */
export function freeSectorRanges({ disk, partitions }: PartitionDraft): readonly SectorRange[] {
  const { first, last } = usableSectors(disk);
  const used = [...partitions].sort((a, b) => a.firstSector - b.firstSector);
  const free: SectorRange[] = [];
  let next = first;
  for (const partition of used) {
    if (partition.firstSector > next) free.push({ first: next, last: partition.firstSector - 1 });
    next = Math.max(next, lastSectorOf(partition) + 1);
  }
  if (next <= last) free.push({ first: next, last });
  return free;
}

function lengthOf({ first, last }: SectorRange): number {
  return last - first + 1;
}

/** The largest free range, or the first of equally large ones; undefined if the disk is full. */
export function largestFree(draft: PartitionDraft): SectorRange | undefined {
  return freeSectorRanges(draft).reduce<SectorRange | undefined>(
    (best, range) => (best && lengthOf(best) >= lengthOf(range) ? best : range),
    undefined,
  );
}

function isFree(draft: PartitionDraft, from: number, to: number): boolean {
  return freeSectorRanges(draft).some(({ first, last }) => first <= from && to <= last);
}

/** The last sector of the free range that contains `sector`; 0 if it is not free. */
export function lastInFree(draft: PartitionDraft, sector: number): number {
  return freeSectorRanges(draft).find(({ first, last }) => first <= sector && sector <= last)?.last ?? 0;
}

/** Aligns a sector to a multiple of `grid`: down if that space is free, otherwise up. Unchanged if neither is free. */
export function alignSector(draft: PartitionDraft, sector: number, grid: number): number {
  if (sector % grid === 0) return sector;
  const earlier = Math.floor(sector / grid) * grid;
  if (isFree(draft, earlier, sector - 1)) return earlier;
  return isFree(draft, sector + 1, earlier + grid) ? earlier + grid : sector;
}

/** The first number that no partition has. */
export function firstFreeNumber({ partitions }: PartitionDraft): number {
  for (let number = 1; number <= TABLE_ENTRIES; number++) {
    if (!partitions.some((each) => each.number === number)) return number;
  }
  return 0;
}

/** Adds a partition. Returns undefined if its number or sectors are taken or out of range. */
export function withPartition(draft: PartitionDraft, partition: Partition): PartitionDraft | undefined {
  const { number, firstSector, sectors } = partition;
  const isNumberFree = number >= 1 && number <= TABLE_ENTRIES && !findPartition(draft, number);
  if (!isNumberFree || sectors < 1 || !isFree(draft, firstSector, firstSector + sectors - 1))
    return undefined;
  return { ...draft, partitions: [...draft.partitions, partition].sort((a, b) => a.number - b.number) };
}

export function findPartition({ partitions }: PartitionDraft, number: number): Partition | undefined {
  return partitions.find((each) => each.number === number);
}

/** The draft with one partition changed; undefined when there is none of this number. */
export function withChangedPartition(
  draft: PartitionDraft,
  number: number,
  change: Partial<Pick<Partition, 'type' | 'name' | 'guid'>>,
): PartitionDraft | undefined {
  if (!findPartition(draft, number)) return undefined;
  const partitions = draft.partitions.map((each) => (each.number === number ? { ...each, ...change } : each));
  return { ...draft, partitions };
}

/** The draft without one partition; undefined when there is none of this number. */
export function withoutPartition(draft: PartitionDraft, number: number): PartitionDraft | undefined {
  if (!findPartition(draft, number)) return undefined;
  return { ...draft, partitions: draft.partitions.filter((each) => each.number !== number) };
}

/** Renumbers the partitions in their order on the disk. */
export function withSortedPartitions(draft: PartitionDraft): PartitionDraft {
  const inPlace = [...draft.partitions].sort((a, b) => a.firstSector - b.firstSector);
  return { ...draft, partitions: inPlace.map((each, at) => ({ ...each, number: at + 1 })) };
}

/** The partitions that extend beyond the disk's last usable sector. */
export function oversizedPartitions({ disk, partitions }: PartitionDraft): readonly Partition[] {
  return partitions.filter((each) => lastSectorOf(each) > usableSectors(disk).last);
}
