/** The columns of LVM reports on physical volumes, volume groups and logical volumes. */
import type { LogicalVolume } from '#simulator/hardware/types.ts';
import { mapperPath } from '#simulator/os/disks/logical-volumes.ts';
import type { PhysicalVolume } from './physical-volumes.ts';
import { lvmSize, type SizeStyle } from './size.ts';

export interface ReportRow extends PhysicalVolume {
  /** The row's logical volume; set only in reports that list logical volumes. */
  readonly volume?: LogicalVolume;
}

export interface Field {
  readonly heading: string;
  readonly isRight?: boolean;
  /** Minimum column width. */
  readonly minWidth?: number;
  readonly value: (row: ReportRow, style: SizeStyle) => string;
}

function text(heading: string, value: (row: ReportRow) => string): Field {
  return { heading, value };
}

function size(heading: string, bytes: (row: ReportRow) => number): Field {
  return { heading, isRight: true, value: (row, style) => lvmSize(bytes(row), style) };
}

function count(heading: string, value: (row: ReportRow) => number): Field {
  return { heading, isRight: true, value: (row) => String(value(row)) };
}

function ofVolume(heading: string, value: (volume: LogicalVolume, row: ReportRow) => string): Field {
  return text(heading, (row) => (row.volume ? value(row.volume, row) : ''));
}

/** A column that is always empty because it applies to thin pools, snapshots or mirrors, which are not simulated. */
function empty(heading: string, minimumWidth = 0): Field {
  return { ...text(heading, () => ''), minWidth: minimumWidth };
}

function extents(bytes: number, { group }: ReportRow): number {
  return bytes / group.extentBytes;
}

export const FIELDS: Readonly<Record<string, Field>> = {
  pv_name: text('PV', ({ path }) => path),
  pv_fmt: text('Fmt', () => 'lvm2'),
  pv_attr: text('Attr', () => 'a--'),
  pv_size: size('PSize', ({ bytes }) => bytes),
  pv_free: size('PFree', ({ bytes, usedBytes }) => bytes - usedBytes),
  pv_used: size('Used', ({ usedBytes }) => usedBytes),
  pv_pe_count: count('PE', (row) => extents(row.bytes, row)),
  pv_pe_alloc_count: count('Alloc', (row) => extents(row.usedBytes, row)),
  pv_uuid: text('PV UUID', ({ group }) => group.memberUuid),
  dev_size: size('DevSize', ({ deviceBytes }) => deviceBytes),
  vg_name: text('VG', ({ group }) => group.name),
  pv_count: count('#PV', () => 1),
  lv_count: count('#LV', ({ group }) => group.volumes.length),
  snap_count: count('#SN', () => 0),
  vg_attr: text('Attr', () => 'wz--n-'),
  vg_size: size('VSize', ({ bytes }) => bytes),
  vg_free: size('VFree', ({ bytes, usedBytes }) => bytes - usedBytes),
  vg_extent_size: size('Ext', ({ group }) => group.extentBytes),
  vg_extent_count: count('#Ext', (row) => extents(row.bytes, row)),
  vg_free_count: count('Free', (row) => extents(row.bytes - row.usedBytes, row)),
  vg_uuid: text('VG UUID', ({ group }) => group.uuid),
  lv_name: ofVolume('LV', ({ name }) => name),
  lv_attr: ofVolume('Attr', ({ name }, { open }) => (open.includes(name) ? '-wi-ao----' : '-wi-a-----')),
  lv_size: size('LSize', ({ volume }) => volume?.sizeBytes ?? 0),
  pool_lv: empty('Pool'),
  origin: empty('Origin'),
  data_percent: empty('Data%', 6),
  metadata_percent: empty('Meta%', 6),
  move_pv: empty('Move'),
  mirror_log: empty('Log'),
  copy_percent: empty('Cpy%Sync'),
  convert_lv: empty('Convert'),
  lv_path: ofVolume('Path', ({ name }, { group }) => `/dev/${group.name}/${name}`),
  lv_dm_path: ofVolume('DMPath', ({ name }, { group }) => mapperPath(group, name)),
  lv_full_name: ofVolume('LV', ({ name }, { group }) => `${group.name}/${name}`),
  lv_uuid: ofVolume('LV UUID', ({ uuid }) => uuid),
  devices: ofVolume('Devices', ({ startBytes }, row) => {
    const first = Math.min(...row.group.volumes.map((each) => each.startBytes));
    return `${row.path}(${extents(startBytes - first, row)})`;
  }),
};

/** The default columns of `pvs`, `vgs` and `lvs`. */
export const DEFAULT_FIELDS = {
  pv: ['pv_name', 'vg_name', 'pv_fmt', 'pv_attr', 'pv_size', 'pv_free'],
  vg: ['vg_name', 'pv_count', 'lv_count', 'snap_count', 'vg_attr', 'vg_size', 'vg_free'],
  lv: [
    'lv_name',
    'vg_name',
    'lv_attr',
    'lv_size',
    'pool_lv',
    'origin',
    'data_percent',
    'metadata_percent',
    'move_pv',
    'mirror_log',
    'copy_percent',
    'convert_lv',
  ],
} as const;

export type ReportKind = keyof typeof DEFAULT_FIELDS;

/** Resolves a field name, which may omit the report's prefix (`size` for `lv_size`). */
export function fieldName(kind: ReportKind, typed: string): string | undefined {
  const name = typed.toLowerCase();
  return [name, `${kind}_${name}`, `vg_${name}`].find((each) => Object.hasOwn(FIELDS, each));
}
