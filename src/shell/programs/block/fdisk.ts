/** `fdisk -l`: disks with their partitions (util-linux 2.41). */

import { partitionName } from '#simulator/hardware/disks.ts';
import type { Disk, PartitionTable } from '#simulator/hardware/types.ts';
import { SECTOR } from '#simulator/os/disks/block-devices.ts';
import { hasReadableTable } from '#simulator/os/disks/partition-tables.ts';
import { type BlockNode, blockNodes, flattenBlockNodes } from '../../block-devices/nodes.ts';
import { probedNode } from '../../block-devices/operand.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { declareOptions, parseOptions } from '../options.ts';
import { columnsTable } from './columns-table.ts';
import { longSize, unitSize } from './human-size.ts';
import { partitionType } from './partition-type-table.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const COLUMNS = [
  { name: 'Device', minWidth: 10 },
  ...['Start', 'End', 'Sectors', 'Size'].map((name) => ({ name, isRight: true, minWidth: 5 })),
  { name: 'Type' },
];

/** Length of the model name in the kernel, including trailing spaces. */
const MODEL_LETTERS = { nvme: 40, scsi: 16 } as const;

function modelLine({ disk, type }: BlockNode): string {
  if (type !== 'disk' || disk?.model === undefined) return '';
  const letters = disk.device.startsWith('nvme') ? MODEL_LETTERS.nvme : MODEL_LETTERS.scsi;
  return `Disk model: ${disk.model.slice(0, letters).padEnd(letters)}\n`;
}

function geometryText(node: BlockNode): string {
  const { shownPath, sizeBytes, logicalSectorBytes: logical, physicalSectorBytes: physical } = node;
  return [
    `Disk ${shownPath}: ${longSize(sizeBytes)}, ${sizeBytes} bytes, ${sizeBytes / logical} sectors\n`,
    modelLine(node),
    `Units: sectors of 1 * ${logical} = ${logical} bytes\n`,
    `Sector size (logical/physical): ${logical} bytes / ${physical} bytes\n`,
    `I/O size (minimum/optimal): ${physical} bytes / ${physical} bytes\n`,
  ].join('');
}

function tableText({ device }: Disk, { diskGuid, partitions }: PartitionTable): string {
  const heading = `Disklabel type: gpt\nDisk identifier: ${diskGuid}\n`;
  if (partitions.length === 0) return heading;
  const rows = partitions.map(({ number, firstSector, sectors, type }) => ({
    cells: [
      `/dev/${partitionName(device, number)}`,
      ...[firstSector, firstSector + sectors - 1, sectors].map(String),
      unitSize(sectors * SECTOR),
      partitionType(type)?.utilLinux ?? 'unknown',
    ],
  }));
  const isInOrder = partitions.every(
    ({ firstSector }, at) => firstSector >= (partitions[at - 1]?.firstSector ?? 0),
  );
  const note = isInOrder ? '' : '\nPartition table entries are not in disk order.\n';
  return `${heading}\n${columnsTable(COLUMNS, rows, { hasHeadings: true })}${note}`;
}

function diskText(node: BlockNode): string {
  const table =
    node.disk && node.type === 'disk' && hasReadableTable(node.disk) ? node.disk.table : undefined;
  return geometryText(node) + (node.disk && table ? tableText(node.disk, table) : '');
}

/** All devices except partitions, with disks before volumes. */
function allNodes({ ctx, host }: Process): readonly BlockNode[] {
  const nodes = flattenBlockNodes(blockNodes(ctx.world, host)).filter(({ type }) => type !== 'part');
  const rank = ({ disk, type }: BlockNode) => (disk ? 0 : type === 'lvm' ? 1 : 2);
  return nodes.toSorted((a, b) => rank(a) - rank(b));
}

function runFdisk(process: Process): number {
  const parsed = parseOptions(declareOptions('-l/--list'), process.args, { missing: UNSIMULATED.fdisk });
  if (!parsed.ok) {
    process.err(`fdisk: ${parsed.message}\nTry 'fdisk --help' for more information.\n`);
    return 1;
  }
  const { options } = parsed;
  if (!options.has('list')) {
    process.err('fdisk: changing partitions: not simulated yet (sgdisk can)\n');
    return 1;
  }
  let exitCode = 0;
  const named = options.operands.flatMap((typed) => {
    const node = probedNode(process, typed);
    if (node) return [node];
    process.err(`fdisk: cannot open ${typed}: No such file or directory\n`);
    exitCode = 1;
    return [];
  });
  process.out((options.operands.length > 0 ? named : allNodes(process)).map(diskText).join('\n\n'));
  return exitCode;
}

export const fdisk: Program = {
  name: 'fdisk',
  directory: '/usr/sbin',
  summary: { de: 'Disks und ihre Partitionen auflisten', en: 'list disks and their partitions' },
  run: (process) => syncProgram(() => runFdisk(process)),
};
