/** A pool as rows of a form: one for each vdev, and one for each run of equal free disks. */
import { diskName } from '#simulator/hardware/disk-name.ts';
import type { PlanDisk } from '#simulator/zfs/planner/task.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { sizeRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import { type Design, type DesignVdev, unassignedSlots } from './design.ts';
import { kindOf, layoutOfKind, normalizeVdevs, type VdevKind } from './edit.ts';
import { type HasPurpose, purposeProperty } from './purpose.ts';
import type { PoolSetup } from './setup.ts';

export interface DiskRow {
  readonly count: number;
  /** The disk sizes in bytes. The last size applies to all remaining disks. */
  readonly sizes: readonly number[];
}

/** A row that describes one vdev or, for a stripe, one vdev per disk. */
export interface VdevRow extends DiskRow, HasPurpose {
  readonly kind: VdevKind;
  /** A dRAID's data disks per group and distributed spares, unless they are the defaults. */
  readonly draid?: { readonly data: number; readonly spares: number } | undefined;
}

export interface PoolRows {
  readonly vdevs: readonly VdevRow[];
  readonly free: readonly DiskRow[];
  /** Each disk's rack slot, which determines its name, in the order of the rows. */
  readonly places?: readonly number[] | undefined;
}

type Disks = Pick<PoolSetup, 'rack' | 'vdevs'>;

/** The highest fill level that can be set, in percent. */
export const MAX_USED = 95;

export const KINDS_WITHOUT_DRAID = ['stripe', 'mirror', 'raidz1', 'raidz2', 'raidz3'] as const;

export const diskCount = (rows: readonly DiskRow[]): number =>
  rows.reduce((sum, { count }) => sum + count, 0);

export function sizesOf({ count, sizes }: DiskRow): number[] {
  return Array.from({ length: count }, (_, at) => sizes[at] ?? sizes.at(-1) ?? 0);
}

export function diskRow(sizes: readonly number[]): DiskRow {
  const lastRun = sizes.findLastIndex((size) => size !== sizes.at(-1)) + 1;
  return { count: sizes.length, sizes: sizes.slice(0, lastRun + 1) };
}

/** One row for each run of equal sizes. */
export function equalRuns(sizes: readonly number[]): DiskRow[] {
  const starts = sizes.flatMap((size, at) => (size === sizes[at - 1] ? [] : [at]));
  return starts.map((start, at) => diskRow(sizes.slice(start, starts[at + 1])));
}

export function layoutOfRow({ kind, count, draid }: VdevRow): Layout {
  const layout = layoutOfKind(kind, count);
  return layout.type === 'draid' ? { ...layout, ...draid } : layout;
}

function draidProperty(vdev: DesignVdev): Pick<VdevRow, 'draid'> {
  const [own, usual] = [vdev.layout, layoutOfKind(kindOf(vdev), vdev.disks.length)];
  if (own.type !== 'draid' || usual.type !== 'draid') return {};
  const { data, spares } = own;
  return data === usual.data && spares === usual.spares ? {} : { draid: { data, spares } };
}

/** The number of disks that the vdev needs, if it has fewer. */
export function requiredDisks({ kind, count }: Pick<VdevRow, 'kind' | 'count'>): number | undefined {
  const refusal = sizeRefusal(layoutOfKind(kind, count), count);
  return refusal?.rule === 'spec.too-few-devices' ? refusal.least : undefined;
}

/** The rack slots of each row. Disks beyond `places` get the first unused slots. */
function placeRows(rows: readonly DiskRow[], places: readonly number[] = []): number[][] {
  const unused = [...new Set([...places, ...Array(diskCount(rows)).keys()])];
  return rows.map(({ count }) => unused.splice(0, count));
}

export function disksAt({ rack }: Disks, places: readonly number[]): PlanDisk[] {
  return places.map((place) => ({ name: diskName(place), sizeBytes: rack[place] ?? 0 }));
}

export function toRows({ rack, vdevs }: Disks): PoolRows {
  const sizesAt = (places: readonly number[]): number[] => places.map((place) => rack[place] ?? 0);
  const free = unassignedSlots({ rack, vdevs });
  const places = [...vdevs.flatMap(({ disks }) => disks), ...free];
  return {
    vdevs: vdevs.map((vdev) => ({
      ...purposeProperty(vdev),
      kind: kindOf(vdev),
      ...diskRow(sizesAt(vdev.disks)),
      ...draidProperty(vdev),
    })),
    free: equalRuns(sizesAt(free)),
    places: places.every((place, at) => place === at) ? undefined : places,
  };
}

export function fromRows({ vdevs, free, places }: PoolRows): Disks {
  const rows = [...vdevs, ...free];
  const placed = placeRows(rows, places);
  const order = placed.flat();
  const sizes = rows.flatMap(sizesOf);
  return {
    rack: Array.from({ length: Math.max(-1, ...order) + 1 }, (_, place) => sizes[order.indexOf(place)] ?? 0),
    vdevs: vdevs.map((row, at) => ({
      ...purposeProperty(row),
      layout: layoutOfRow(row),
      disks: placed[at] ?? [],
    })),
  };
}

/** Gives the design the vdevs of these rows. It keeps its other settings and has no free disks. */
export function withRows(design: Design, rows: Omit<PoolRows, 'free'>): Design {
  const { rack, vdevs } = fromRows({ ...rows, free: [] });
  return { ...design, rack, vdevs: normalizeVdevs(vdevs) };
}
