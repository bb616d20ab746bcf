/** Formats partition tables as sgdisk does (gdisk 1.0.10). */
import type { Partition } from '#simulator/hardware/types.ts';
import { freeSectorRanges, lastSectorOf, type PartitionDraft } from '#simulator/os/disks/partition-edit.ts';
import { sectorsOf, TABLE_ENTRIES, usableSectors } from '#simulator/os/disks/partition-tables.ts';
import { partitionType } from './partition-type-table.ts';

const SECTOR = 512;

/** Formats a sector count as a size with one decimal, e.g. `9.5 GiB` (`BytesToIeee()`). */
function sectorsText(sectors: number): string {
  let [value, rest, at] = [sectors * SECTOR, sectors * SECTOR, 0];
  const prefixes = ' KMGTPEZ';
  while (value > 1024 && at < prefixes.length - 1) {
    [rest, value, at] = [value, Math.floor(value / 1024), at + 1];
  }
  if (at === 0) return `${value} bytes`;
  const tenths = Math.floor((rest - value * 1024 + 51.2) / 102.4);
  const [whole, tenth] = tenths >= 10 ? [value + 1, 0] : [value, tenths];
  return `${whole}.${tenth} ${prefixes[at]}iB`;
}

function freeSectors(draft: PartitionDraft): number {
  return freeSectorRanges(draft).reduce((sum, { first, last }) => sum + last - first + 1, 0);
}

const [NAME_MAX, NAME_CUT] = [22, 19] as const;

function shortName(name: string): string {
  return name.length > NAME_MAX ? `${name.slice(0, NAME_CUT)}...` : name;
}

function row(partition: Partition): string {
  const { number, firstSector, sectors, type, name } = partition;
  const places = `${String(firstSector).padStart(14)}  ${String(lastSectorOf(partition)).padStart(14)}`;
  return `${String(number).padStart(4)}  ${places}   ${sectorsText(sectors).padEnd(10)}  ${type}  ${shortName(name)}\n`;
}

export interface ShownDisk {
  readonly path: string;
  readonly model: string | undefined;
  readonly logicalSectorBytes: number;
  readonly physicalSectorBytes: number;
  readonly diskGuid: string;
  readonly alignment: number;
}

/** Formats the partition table for `sgdisk -p`. */
export function tableText(shown: ShownDisk, draft: PartitionDraft): string {
  const { first, last } = usableSectors(draft.disk);
  const size = sectorsOf(draft.disk);
  const free = freeSectors(draft);
  return [
    `Disk ${shown.path}: ${size} sectors, ${sectorsText(size)}`,
    ...(shown.model === undefined ? [] : [`Model: ${shown.model}`]),
    `Sector size (logical/physical): ${shown.logicalSectorBytes}/${shown.physicalSectorBytes} bytes`,
    `Disk identifier (GUID): ${shown.diskGuid}`,
    `Partition table holds up to ${TABLE_ENTRIES} entries`,
    'Main partition table begins at sector 2 and ends at sector 33',
    `First usable sector is ${first}, last usable sector is ${last}`,
    `Partitions will be aligned on ${shown.alignment}-sector boundaries`,
    `Total free space is ${free} sectors (${sectorsText(free)})`,
    '',
    'Number  Start (sector)    End (sector)  Size       Code  Name',
    draft.partitions.map(row).join(''),
  ].join('\n');
}

/** Formats one partition's details for `sgdisk -i`. */
export function detailsText(partition: Partition): string {
  const { firstSector, sectors, type, name, guid } = partition;
  const last = lastSectorOf(partition);
  const known = partitionType(type);
  return [
    `Partition GUID code: ${known?.guid ?? ''} (${known?.gdisk ?? 'Unknown'})`,
    `Partition unique GUID: ${guid}`,
    `First sector: ${firstSector} (at ${sectorsText(firstSector)})`,
    `Last sector: ${last} (at ${sectorsText(last)})`,
    `Partition size: ${sectors} sectors (${sectorsText(sectors)})`,
    'Attribute flags: 0000000000000000',
    `Partition name: '${name}'`,
    '',
  ].join('\n');
}

/** Output of `-v` for a table without problems. */
export function verifiedText(draft: PartitionDraft): string {
  const free = freeSectorRanges(draft);
  const largest = free.reduce((most, { first, last }) => Math.max(most, last - first + 1), 0);
  const all = freeSectors(draft);
  return [
    '',
    `No problems found. ${all} free sectors (${sectorsText(all)}) available in ${free.length}`,
    `segments, the largest of which is ${largest} (${sectorsText(largest)}) in size.`,
    '',
  ].join('\n');
}
