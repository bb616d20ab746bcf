/** Checks the computed pool sizes against the two recorded ZFS tables, and that a wrong number in a row is detected. */
import { describe, expect, it } from 'vitest';
import { replayTable } from '#tools/conformance/compare-zfs-tables.ts';
import { EXCLUDED_COLUMNS } from '#tools/conformance/exclusions.ts';
import type { TableRecording } from '#tools/conformance/recording.ts';
import { zfsTables } from './zfs-tables.ts';

const tables = zfsTables();

function tableNamed(name: string): TableRecording {
  const table = tables.find((one) => one.name === name);
  if (table === undefined) throw new Error(`no table ${name}`);
  return table;
}

/** The share of a table's rows that pass all of the named checks. */
function shareRight(name: string, ...what: readonly string[]): number {
  const { steps } = replayTable(tableNamed(name));
  const isWrong = (expected: string) =>
    expected.split('\n').some((line) => what.includes(line.split(':')[0] ?? ''));
  return steps.filter((step) => step.isEqual || !isWrong(step.expected)).length / steps.length;
}

describe('recorded pools', () => {
  it('have the computed SIZE, and used + avail, to the byte', () => {
    expect(shareRight('capacities', 'size', 'alloc + free')).toBe(1);
    expect(shareRight('capacities', 'used + avail', 'used + avail, synced')).toBe(1);
    expect(shareRight('capacities', 'refer')).toBe(1);
  });

  it('have the computed reservation for a thick volume, and the computed data size within 1 %', () => {
    expect(shareRight('zvol-space', 'refreservation', 'used after creation')).toBe(1);
    expect(shareRight('zvol-space', 'referenced', 'logicalreferenced', 'used after writing')).toBe(1);
    expect(shareRight('zvol-space', 'growth of ALLOC')).toBeGreaterThan(0.99);
  });
});

/** The input columns. All others are results, or are excluded with a reason. */
const INPUT_COLUMNS = [
  'layout',
  'disks',
  'ashift',
  'all_disk_sizes',
  'kind',
  'blocksize',
  'volsize',
  'written_bytes',
];
/** Larger than both tolerances: 1 % of the data, and 2 MiB of pool metadata. */
const MORE_BYTES = 3 * 2 ** 20;

function passedRows(table: TableRecording): (readonly string[])[] {
  const { steps } = replayTable(table);
  return table.rows.filter((_row, index) => steps[index]?.isEqual);
}

/** Mutates one column and returns the rows that still pass. */
function unnoticed(table: TableRecording, column: string, change: (cell: string) => string): string[] {
  const at = table.header.indexOf(column);
  const rows = passedRows(table).map((row) => row.with(at, change(row[at] ?? '')));
  const { steps } = replayTable({ ...table, rows });
  return steps
    .filter((step) => step.isEqual)
    .map(({ step, command }) => `${column}, row ${step}: ${command}`);
}

describe('a changed value in a row', () => {
  it.each(tables.map((table) => [table.name, table] as const))('is noticed: %s', (_name, table) => {
    const results = table.header.filter(
      (column) => !INPUT_COLUMNS.includes(column) && !(column in EXCLUDED_COLUMNS),
    );
    expect(results.length).toBeGreaterThan(6);
    expect(passedRows(table).length).toBeGreaterThan(100);
    const more = (cell: string) => String(Number(cell) + MORE_BYTES);
    expect(results.flatMap((column) => unnoticed(table, column, more))).toEqual([]);
  });

  it('is noticed for disk sizes and the volume size', () => {
    const twice = (cell: string) => cell.replaceAll(/\d+/g, (bytes) => String(2 * Number(bytes)));
    expect(unnoticed(tableNamed('capacities'), 'all_disk_sizes', twice)).toEqual([]);
    const space = tableNamed('zvol-space');
    const volumes = space.rows.filter((row) => row[space.header.indexOf('kind')] === 'zvol');
    expect(unnoticed({ ...space, rows: volumes }, 'volsize', twice)).toEqual([]);
  });

  it('is noticed even at 512 bytes in columns that must match exactly', () => {
    const more = (cell: string) => String(Number(cell) + 512);
    for (const column of ['size', 'free', 'used', 'avail', 'refer', 'used_synced', 'avail_synced'])
      expect(unnoticed(tableNamed('capacities'), column, more)).toEqual([]);
    const volumes = tableNamed('zvol-space');
    expect(unnoticed(volumes, 'refreservation', more)).toEqual([]);
    expect(unnoticed(volumes, 'used_after_create', more)).toEqual([]);
  });

  it('is exempt only in excluded columns that exist in a table', () => {
    for (const column of Object.keys(EXCLUDED_COLUMNS)) {
      expect(tables.some(({ header }) => header.includes(column))).toBe(true);
    }
  });

  it('fails only its own row if it is an invalid layout', () => {
    const table = tableNamed('capacities');
    const [first = [], second = []] = table.rows;
    const rows = [first.with(table.header.indexOf('layout'), 'raidz9'), second];
    const { steps } = replayTable({ ...table, rows });
    expect(steps.map(({ isEqual }) => isEqual)).toEqual([false, true]);
    expect(steps[0]?.actual).toContain('raidz9');
  });
});
