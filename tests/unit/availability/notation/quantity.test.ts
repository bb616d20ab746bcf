import { expect, it } from 'vitest';
import { readQuantity } from '#availability/notation/quantity.ts';

it.each([
  ['8 ', 'h', 8],
  [' 8\u00a0h\t', 'h', 8],
  ['2h 30min', 'h', 2.5],
  ['2 Std. und 30 Min.', 'h', 2.5],
  ['2h30', 'h', 2.5],
  ['2H 30M', 'h', 2.5],
  ['2:30 min', 's', 150],
  ['2:30 Std.', 'h', 2.5],
  ['0:00', 's', 0],
  ['2:30 h', 'min', 150],
  ['1:02:30', 's', 3750],
  ['1,2 Mio. h', 'h', 1_200_000],
  ['2.5M hours', 'h', 2_500_000],
  ['100k', 'h', 100_000],
  ['100 000 h', 'h', 100_000],
  ['500 ms', 's', 0.5],
  ['ca. 53', 'min', 53],
  ['~53', 'min', 53],
  ['24K', 'KiB', 24],
  ['24576 Bytes', 'KiB', 24],
  ['4T', 'TB', 4],
  ['4 TB', 'GB', 4000],
  ['2 GiByte', 'MiB', 2048],
  ['1 Std.', 'min', 60],
  ['30 minutes', 'h', 0.5],
  ['512 GiB', 'TiB', 0.5],
  ['1.099511627776 tb', 'TiB', 1],
  ['7', 'GiB', 7],
  ['3 Stimmen', '', 3],
  ['3 nodes', '', 3],
  ['1,5x', '', 1.5],
  ['1.5:1', '', 1.5],
  ['3-fach', '', 3],
  ['99,99 Prozent', '%', 99.99],
] as const)('reads %j in %j as %d', (text, unit, value) => {
  for (const lang of ['de', 'en'] as const)
    expect(readQuantity(text, lang, unit)).toEqual({ ok: true, value });
});

it.each([
  ['1 30', 'h', 'broken-grouping'],
  ['9 9', '%', 'broken-grouping'],
  ['4h-2h', 'h', 'not-a-number'],
  ['-1h 30min', 'h', 'not-a-number'],
  ['2–4 h', 'h', 'not-a-number'],
  ['2 bis 4 h', 'h', 'not-a-number'],
  ['1/2 h', 'h', 'not-a-number'],
  ['2:75', 'h', 'not-a-number'],
  ['2.5M', 'h', 'ambiguous-unit'],
  ['6 M', 'h', 'ambiguous-unit'],
  ['3:20', 'h', 'ambiguous-clock'],
  ['3:20', 'min', 'ambiguous-clock'],
  ['03:20', 's', 'ambiguous-clock'],
  ['ca. 3:20', 'a', 'ambiguous-clock'],
  ['3 or 4', '', 'not-a-number'],
  ['1 TB', 'h', 'unknown-unit'],
  ['1 Äpfel', 'h', 'unknown-unit'],
  ['1 h', '%', 'other-unit'],
  ['1 h', '', 'other-unit'],
  ['3 TB', '', 'other-unit'],
  ['4 Gbit', 'GB', 'other-unit'],
  ['1e999', '', 'not-finite'],
] as const)('refuses %j in %j as %s', (text, unit, code) => {
  expect(readQuantity(text, 'en', unit)).toMatchObject({ issue: { code } });
});

it('does not ask about 3:20 where only one reading is within the limits', () => {
  expect(readQuantity('3:20', 'en', 's', { maximum: 600 })).toEqual({ ok: true, value: 200 });
  expect(readQuantity('3:20', 'en', 'min', { minimum: 5 })).toEqual({ ok: true, value: 200 });
});
