import { expect, test } from 'vitest';
import { tableCells } from '#widgets/workbench/terminal/table-cells.ts';

const TABLE = [
  '      VMID NAME                 STATUS     MEM(MB)   ',
  '       100 shop                 running    2048',
  '     12345 mail                 stopped    512     (it is locked)',
];

test('the rows of a wide table share their columns, without the common padding', () => {
  const widths = tableCells(TABLE, 40).map((cells) => cells?.map(({ width }) => width));
  expect(widths).toEqual([
    [0, 5, 4, 7, 7, 3],
    [0, 5, 4, 7, 7],
    [0, 5, 4, 7, 7, 3, 2, 7],
  ]);
});

test('the cells of a row add up to the original line', () => {
  expect(tableCells(TABLE, 40).map((cells) => cells?.map(({ text }) => text).join(''))).toEqual(TABLE);
});

test('a table that fits stays as it is', () => {
  expect(tableCells(TABLE, 80)).toEqual([undefined, undefined, undefined]);
});

test('other lines keep their place and are not split', () => {
  const lines = ['root@PMX1:~# qm list', ...TABLE, '', 'one  long line '.repeat(9), 'odd \u2028 text', ''];
  expect(tableCells(lines, 40).map(Boolean)).toEqual([false, true, true, true, false, false, false, false]);
});

test('endless lines are not split into thousands of cells', () => {
  const line = 'a  b '.repeat(20_000);
  expect(tableCells([line, line], 40)).toEqual([undefined, undefined]);
});
