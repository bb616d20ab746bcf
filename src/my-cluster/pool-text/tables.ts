/** Finds one pool's figures in the output of `zpool list` and `zfs list`, whichever columns they have. */
import { parseSize } from '../parse/context.ts';
import type { Line } from '../parse/line.ts';
import { CLASS_HEADINGS, type Row } from '../parse/vdev-tree.ts';

/** A row of `zpool list`. A figure is undefined if its column is missing or shows `-`. */
export interface ListRow extends Row {
  readonly allocatedBytes?: number | undefined;
  readonly freeBytes?: number | undefined;
  readonly expandBytes?: number | undefined;
  readonly hasCheckpoint?: boolean;
}

export interface PoolTables {
  /** The pool's own row in `zpool list`, and the rows that `-v` prints below it. */
  readonly pool?: ListRow | undefined;
  readonly rows: readonly ListRow[];
  /** USED and AVAIL of the pool's root dataset. */
  readonly dataset?: { readonly usedBytes: number; readonly availableBytes: number } | undefined;
}

/** Maps a property's name to its column heading, where the two differ. */
const HEADINGS: Readonly<Record<string, string>> = {
  ALLOCATED: 'ALLOC',
  AVAILABLE: 'AVAIL',
  CHECKPOINT: 'CKPOINT',
  EXPANDSIZE: 'EXPANDSZ',
};
/** Matches a heading such as `NAME SIZE ALLOC FREE`. */
const HEADER = /^NAME(?: [A-Z_]+)+$/;
/** Matches the columns that a command selects, as in `zfs list -Hp -o name,used,avail`. */
const SELECTED = /\bz(?:fs|pool) list [^;|&]*?-[a-zA-Z]*o ?(name,[a-z,]+)/;
/** Matches what follows the name in a row of `zfs list -H`, such as `1.77T 5.37T 128K /tank`. */
const DATASET_CELLS = /^(?:[\d.,]+[BKMGTP]? ){3}(?:\/|none$|legacy$)/;
/** Matches what follows the name in a row of `zpool list`: three sizes, and later the state. */
const POOL_CELLS = /^(?:[\d.,]+[BKMGTP]? ){3}.*\bONLINE\b/;
/** The optional columns of `zpool list`, by the position of HEALTH after the name. Older releases have fewer. */
const OPTIONAL_COLUMNS: Readonly<Record<number, readonly string[]>> = {
  7: ['EXPANDSZ'],
  8: ['CKPOINT', 'EXPANDSZ'],
};

/** The columns after NAME of a row without a heading, as `-H` prints it. */
function defaultColumns(cells: string): readonly string[] {
  if (DATASET_CELLS.test(cells)) return ['USED', 'AVAIL'];
  if (!POOL_CELLS.test(cells)) return [];
  return ['SIZE', 'ALLOC', 'FREE', ...(OPTIONAL_COLUMNS[cells.split(' ').indexOf('ONLINE')] ?? [])];
}

const columnsOf = (names: readonly string[]): string[] =>
  names.slice(1).map((name) => HEADINGS[name.toUpperCase()] ?? name.toUpperCase());

function rowOf({ text, number, indent }: Line, name: string, columns: readonly string[]) {
  const cells = text.slice(name.length + 1).split(' ');
  const size = (column: string): number | undefined => parseSize(cells[columns.indexOf(column)]);
  // Early releases of `zpool list` have USED and AVAIL for ALLOC and FREE.
  const allocatedBytes = size('ALLOC') ?? size('USED');
  const row: ListRow = {
    line: number,
    indent,
    name,
    sizeBytes: size('SIZE'),
    allocatedBytes,
    freeBytes: size('FREE') ?? size('AVAIL'),
    expandBytes: size('EXPANDSZ'),
    hasCheckpoint: Boolean(size('CKPOINT')),
    isTopLevel: allocatedBytes !== undefined,
  };
  return { row, isListed: /^(?:-|[\d.,]+[BKMGTP]?)$/.test(cells[0] ?? '') };
}

/** The rows below a pool, up to the next pool or other text. */
function rowsBelow(lines: readonly Line[], at: number, columns: readonly string[]): ListRow[] {
  const rows: ListRow[] = [];
  for (let next = at + 1, line = lines[next]; line; line = lines[++next]) {
    const { row, isListed } = rowOf(line, line.text.split(' ')[0] ?? '', columns);
    const cells = line.text.slice(row.name.length + 1);
    // Only a pool has a deduplication ratio, such as `1.00x`, or `1.00` with `-p`.
    const isOther = / \d+[.,]\d\d(?:x| [A-Z]+ \S+$)/.test(line.text) || DATASET_CELLS.test(cells);
    if (isOther || !(isListed || CLASS_HEADINGS.has(line.text))) break;
    rows.push(row);
  }
  return rows;
}

/** If the text has a figure more than once, the last counts. */
export function tablesOf(lines: readonly Line[], name: string): PoolTables {
  let tables: PoolTables = { rows: [] };
  let headed: readonly string[] | undefined;
  for (const [at, line] of lines.entries()) {
    const { text, command } = line;
    const selected = command && SELECTED.exec(command)?.[1];
    if (command !== undefined) headed = selected ? columnsOf(selected.split(',')) : undefined;
    else if (HEADER.test(text)) headed = columnsOf(text.split(' '));
    else if (text.startsWith('errors:')) headed = undefined;
    if (!text.startsWith(`${name} `)) continue;
    const cells = text.slice(name.length + 1);
    const columns =
      headed && !(headed.includes('SIZE') && DATASET_CELLS.test(cells)) ? headed : defaultColumns(cells);
    const { row } = rowOf(line, name, columns);
    if (row.sizeBytes) {
      const rows = rowsBelow(lines, at, columns);
      const isSameSize = Math.abs((tables.pool?.sizeBytes ?? 0) / row.sizeBytes - 1) < 0.01;
      // A later `zpool list` without `-v`, or with few columns, adds to an earlier one of the same pool.
      const keepsEarlier = isSameSize && rows.length === 0;
      const pool = keepsEarlier && row.allocatedBytes === undefined ? tables.pool : row;
      tables = { ...tables, pool, rows: keepsEarlier ? tables.rows : rows };
    } else if (row.allocatedBytes && row.freeBytes !== undefined && columns.includes('USED'))
      tables = { ...tables, dataset: { usedBytes: row.allocatedBytes, availableBytes: row.freeBytes } };
  }
  return tables;
}
