import { expect, it } from 'vitest';
import { lineToAnnounce } from '../../../../../src/widgets/workbench/terminal/announce-line.ts';

it.each([
  ['', 'l', undefined],
  ['pvecm statu', 'pvecm status', undefined],
  ['pvecm statuss', 'pvecm status', undefined],
  ['pvem', 'pvecm', undefined],
  ['ls', 'ls', undefined],
  ['', 'pvecm status', 'pvecm status'],
  ['pvecm st', 'pvecm status ', 'pvecm status '],
  ['ls', 'df', 'df'],
  ['pvecm status', '', ''],
])(
  'when the input line changes from "%s" to "%s", screen readers announce %j',
  (before, now, announcement) => {
    expect(lineToAnnounce(before, now)).toBe(announcement);
  },
);
