/** Groups equal vdevs into one row of the form, and proposes the row that a reader adds. */
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import { diskCatalogue } from './design.ts';
import { isData, type Purpose, purposeOf } from './purpose.ts';
import { type DiskRow, layoutOfRow, sizesOf, type VdevRow } from './rows.ts';

export interface RowGroup<Row extends DiskRow> {
  readonly row: Row;
  /** The number of vdevs that the row stands for. */
  readonly repeat: number;
}

/** For each row after an edit, its index before the edit. Undefined for a row that is new. */
export type Origins = readonly (number | undefined)[];

/** Identifies a row regardless of the order of its properties and of defaults that are written out. */
const rowKey = (row: DiskRow & Partial<VdevRow>): string =>
  JSON.stringify(
    Object.entries({
      ...row,
      sizes: sizesOf(row),
      purpose: purposeOf(row),
      draid: layoutOfRow({ kind: 'stripe', ...row }),
    }).sort(([first], [second]) => (first < second ? -1 : 1)),
  );

export const describeSameRows = (first: readonly DiskRow[], second: readonly DiskRow[]): boolean =>
  first.map(rowKey).join() === second.map(rowKey).join();

/** Single disks are one vdev each, so their number is the row's `count`. */
export const isRepeatable = ({ kind = 'stripe' }: Partial<VdevRow>): boolean => kind !== 'stripe';

export function groupRows<Row extends DiskRow>(rows: readonly Row[]): RowGroup<Row>[] {
  const groups: { row: Row; repeat: number }[] = [];
  for (const row of rows) {
    const last = groups.at(-1);
    if (last && isRepeatable(row) && rowKey(last.row) === rowKey(row)) last.repeat++;
    else groups.push({ row, repeat: 1 });
  }
  return groups;
}

export const ungroupRows = <Row extends DiskRow>(groups: readonly RowGroup<Row>[]): Row[] =>
  groups.flatMap(({ row, repeat }) => Array<Row>(repeat).fill(row));

/** Applies a change to a group. It keeps its number of disks when it turns into single disks. */
export function editGroup<Row extends DiskRow>(
  { row, repeat }: RowGroup<Row>,
  changes: Partial<VdevRow>,
): RowGroup<Row> {
  const isReshaped =
    'draid' in row && ('kind' in changes || 'count' in changes) && changes.count !== row.count;
  const next = { ...row, ...(isReshaped && { draid: undefined }), ...changes };
  if (isRepeatable(next)) return { row: next, repeat };
  return { row: { ...next, count: next.count * repeat }, repeat: 1 };
}

/** The number of disks that a special mirror needs to survive as many failures as the weakest data vdev. */
function specialMirrorDisks(rows: readonly VdevRow[]): number {
  const tolerated = rows.filter(isData).map((row) => toleratedFailures(layoutOfRow(row), row.count));
  return tolerated.length > 0 ? Math.min(...tolerated) + 1 : 2;
}

/** A special, log, cache or spare row that suits the pool, so that `zpool` accepts it without `-f`. */
export function suggestRow(purpose: Exclude<Purpose, 'data'>, rows: readonly VdevRow[]): VdevRow {
  const count = { special: specialMirrorDisks(rows), log: 2, cache: 1, spare: 1 }[purpose];
  const largest = Math.max(0, ...rows.filter(isData).flatMap(({ sizes }) => sizes));
  const size = (purpose === 'spare' && largest) || diskCatalogue.ssd960;
  return { purpose, kind: count > 1 ? 'mirror' : 'stripe', count, sizes: [size] };
}
