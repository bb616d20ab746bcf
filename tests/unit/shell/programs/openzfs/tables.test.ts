import { expect, test } from 'vitest';
import {
  customColumn,
  fitColumns,
  listHeading,
  listRow,
  nativeColumn,
} from '#shell/programs/openzfs/columns.ts';
import { formatGetTable, type GetRow } from '#shell/programs/openzfs/get-table.ts';
import { findPoolProperty } from '#simulator/zfs/pool-properties.ts';

const NAME = nativeColumn({ name: 'name', header: 'NAME', type: 'text' });
const USED = nativeColumn({ name: 'used', header: 'USED', type: 'number' });
const MOUNTPOINT = nativeColumn({ name: 'mountpoint', header: 'MOUNTPOINT', type: 'text' });

test('numbers are right-aligned in fixed columns, and text is left-aligned in columns that grow', () => {
  const rows = [
    ['tank', '32.5G', '/tank'],
    ['tank/vm-100-disk-0', '56K', '-'],
  ];
  const columns = fitColumns([NAME, USED, MOUNTPOINT], rows, false);
  expect(listHeading(columns) + rows.map((row) => listRow(columns, row, false)).join('')).toBe(
    'NAME                 USED  MOUNTPOINT\n' +
      'tank                32.5G  /tank\n' +
      'tank/vm-100-disk-0    56K  -\n',
  );
});

test('exact numbers widen their columns', () => {
  const rows = [['tank', '34899542016']];
  const columns = fitColumns([NAME, USED], rows, true);
  expect(listHeading(columns)).toBe('NAME         USED\n');
});

test('scripted mode separates values with tabs only', () => {
  expect(listRow([NAME, USED], ['tank', '56K'], true)).toBe('tank\t56K\n');
});

const row = (property: string, value: string, source: GetRow['source']): GetRow => ({
  name: 'data/d1',
  property,
  value,
  source,
});
const STYLE = {
  fields: ['name', 'property', 'value', 'source'],
  sources: ['local', 'default', 'inherited', 'received', 'temporary', 'none'],
  isScripted: false,
} as const;

test('the VALUE column is as wide as the name of a requested user property', () => {
  const rows = [row('user:foo', 'bar', { kind: 'local' })];
  expect(formatGetTable(rows, [customColumn('user:foo')], 'data/d1'.length, STYLE)).toBe(
    'NAME     PROPERTY  VALUE     SOURCE\ndata/d1  user:foo  bar       local\n',
  );
});

test('rows are filtered by source, and an empty table has no heading', () => {
  const rows = [
    row('quota', '10G', { kind: 'inherited', from: 'data' }),
    row('used', '1G', { kind: 'none' }),
  ];
  const only = formatGetTable(rows, [], 7, { ...STYLE, sources: ['inherited'], isScripted: true });
  expect(only).toBe('data/d1\tquota\t10G\tinherited from data\n');
  expect(formatGetTable(rows, [], 7, { ...STYLE, sources: ['local'] })).toBe('');
});

test.each(['guid', 'load_guid'])('the %s of a pool widens its column to fit', (name) => {
  const property = findPoolProperty(name);
  if (property === undefined) throw new Error(`${name} is no property`);
  const [column] = fitColumns([nativeColumn(property)], [['11467449745199658341']], false);
  expect(column?.width).toBe(20);
});
