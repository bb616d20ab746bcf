/** Column definitions of `lsblk` (util-linux 2.41). */
import type { Disk, PartitionTable } from '#simulator/hardware/types.ts';
import { hasReadableTable } from '#simulator/os/disks/partition-tables.ts';
import type { BlockNode } from '../../block-devices/nodes.ts';
import { unitSize } from './human-size.ts';
import { partitionType } from './partition-type-table.ts';

/** A cell's JSON value: a string, number, boolean or list of lines; null if empty. */
export type Cell = string | number | boolean | null | readonly (string | null)[];

export interface LsblkColumn {
  readonly isRight?: boolean;
  /** Minimum width in characters. */
  readonly minWidth?: number;
  readonly value: (node: BlockNode, style: CellStyle) => Cell;
}

export interface CellStyle {
  readonly inBytes: boolean;
  readonly withPaths: boolean;
}

function text(value: (node: BlockNode) => string | undefined): LsblkColumn {
  return { value: (node) => value(node) ?? null };
}

const SIZE_WIDTH = 5;

function size(value: (node: BlockNode) => number | undefined): LsblkColumn {
  return {
    isRight: true,
    minWidth: SIZE_WIDTH,
    value: (node, { inBytes }) => {
      const bytes = value(node);
      if (bytes === undefined) return null;
      return inBytes ? bytes : unitSize(bytes);
    },
  };
}

function number(value: (node: BlockNode) => number | undefined): LsblkColumn {
  return { isRight: true, value: (node) => value(node) ?? null };
}

function flag(value: (node: BlockNode) => boolean): LsblkColumn {
  return { isRight: true, value };
}

/** The partition table, if it is readable. */
function tableOf(disk: Disk | undefined): PartitionTable | undefined {
  return disk && hasReadableTable(disk) ? disk.table : undefined;
}

function usedShare({ space }: BlockNode): string | null {
  if (!space) return null;
  const { usedBytes, freeBytes } = space;
  return `${Math.round((usedBytes * 100) / Math.max(1, usedBytes + freeBytes))}%`;
}

/** The disk's transport, inferred from its name. */
function transport({ disk, type }: BlockNode): string | undefined {
  if (!disk || type !== 'disk') return undefined;
  return disk.device.startsWith('nvme') ? 'nvme' : disk.byId.startsWith('ata-') ? 'sata' : undefined;
}

function worldWideName({ disk }: BlockNode): string | undefined {
  return /(?:wwn-|nvme-(?=eui\.))(.+)$/.exec(disk?.byId ?? '')?.[1];
}

function onDisk(value: (node: BlockNode) => string | undefined): LsblkColumn {
  return text((node) => (node.type === 'disk' ? value(node) : undefined));
}

export const LSBLK_COLUMNS: Readonly<Record<string, LsblkColumn>> = {
  NAME: { value: ({ name, shownPath }, { withPaths }) => (withPaths ? shownPath : name) },
  KNAME: { value: ({ path }, { withPaths }) => (withPaths ? path : path.replace('/dev/', '')) },
  PATH: text(({ shownPath }) => shownPath),
  'MAJ:MIN': text(({ major, minor }) => `${String(major).padStart(3)}:${String(minor).padEnd(3)}`),
  FSTYPE: text(({ contents }) => contents?.type),
  FSVER: text(({ contents }) => contents?.version),
  LABEL: text(({ contents }) => contents?.label || undefined),
  UUID: text(({ contents }) => contents?.uuid),
  PTUUID: text(({ disk }) => tableOf(disk)?.diskGuid.toLowerCase()),
  PTTYPE: text(({ disk }) => tableOf(disk) && 'gpt'),
  PARTTYPE: text(({ partition }) => partition && partitionType(partition.type)?.guid.toLowerCase()),
  PARTTYPENAME: text(({ partition }) => partition && partitionType(partition.type)?.utilLinux),
  PARTLABEL: text(({ partition }) => partition?.name || undefined),
  PARTUUID: text(({ partition }) => partition?.guid.toLowerCase()),
  PARTN: number(({ partition }) => partition?.number),
  FSAVAIL: size(({ space }) => space?.freeBytes),
  FSSIZE: size(({ space }) => space && space.usedBytes + space.freeBytes),
  FSUSED: size(({ space }) => space?.usedBytes),
  'FSUSE%': { isRight: true, value: usedShare },
  MOUNTPOINT: text(({ mountPoints }) => mountPoints.at(-1)),
  MOUNTPOINTS: { value: ({ mountPoints }) => (mountPoints.length > 0 ? mountPoints : [null]) },
  RO: flag(() => false),
  RM: flag(() => false),
  HOTPLUG: flag(() => false),
  ROTA: flag(({ isRotational }) => isRotational),
  SIZE: size(({ sizeBytes }) => sizeBytes),
  START: number(({ partition }) => partition?.firstSector),
  'PHY-SEC': number(({ physicalSectorBytes }) => physicalSectorBytes),
  'LOG-SEC': number(({ logicalSectorBytes }) => logicalSectorBytes),
  TYPE: text(({ type }) => type),
  PKNAME: text(({ parent }) => parent),
  MODEL: onDisk(({ disk }) => disk?.model),
  SERIAL: onDisk(({ disk }) => disk?.serial),
  STATE: onDisk(({ disk }) => (disk ? (disk.device.startsWith('nvme') ? 'live' : 'running') : undefined)),
  TRAN: text(transport),
  WWN: text(worldWideName),
  OWNER: text(() => 'root'),
  GROUP: text(() => 'disk'),
  MODE: text(() => 'brw-rw----'),
};

/** The default columns, and those selected by `--fs`, `--perms` and `--scsi`. */
export const LSBLK_LISTS = {
  ordinary: ['NAME', 'MAJ:MIN', 'RM', 'SIZE', 'RO', 'TYPE', 'MOUNTPOINTS'],
  fs: ['NAME', 'FSTYPE', 'FSVER', 'LABEL', 'UUID', 'FSAVAIL', 'FSUSE%', 'MOUNTPOINTS'],
  perms: ['NAME', 'SIZE', 'OWNER', 'GROUP', 'MODE'],
  scsi: ['NAME', 'TYPE', 'MODEL', 'SERIAL', 'TRAN'],
} as const;
