import { expect, it } from 'vitest';
import { binaryText, decimalText } from '#widgets/ui/text/byte-text.ts';
import { zfsSizeText } from '#widgets/ui/text/zfs-size-text.ts';

const TIB = 2 ** 40;

it('writes sizes with three digits, so that none can be read as thousands', () => {
  const texts = [
    binaryText(7.213 * TIB, 'de'),
    binaryText(7.213 * TIB, 'en'),
    binaryText(1010 * 2 ** 30, 'de'),
    binaryText(512 * 1024, 'en'),
    decimalText(999.7e9, 'en'),
  ];
  expect(texts.map((text) => text.replace('\u00a0', ' '))).toEqual([
    '7,21 TiB',
    '7.21 TiB',
    '0,986 TiB',
    '512 KiB',
    '1 TB',
  ]);
});

it('rounds as zfs list does', () => {
  for (const bytes of [7.125 * TIB, 7.375 * TIB, 10.25 * TIB, 10.75 * TIB, 152.5 * TIB])
    expect(binaryText(bytes, 'en').replace('\u00a0TiB', 'T')).toBe(zfsSizeText(bytes));
  expect(binaryText(0, 'en')).toBe('0\u00a0B');
});

it('quotes sizes as zfs list prints them', () => {
  expect([7.14 * TIB, 14.41 * TIB, 16_384].map(zfsSizeText)).toEqual(['7.14T', '14.4T', '16K']);
});
