import { expect, it } from 'vitest';
import { diskCatalogue, diskSizeRange } from '#course/models/pool-setup/design.ts';
import { diskRow } from '#course/models/pool-setup/rows.ts';
import { readSizes, sizesNote, sizesText } from '#widgets/explorables/zfs/pool-setup/size-notation.ts';

const { hdd4, hdd8, ssd960 } = diskCatalogue;

it.each([
  ['4', [hdd4]],
  ['18', [18e12]],
  ['18TB', [18e12]],
  ['960 GB', [ssd960]],
  ['4t', [hdd4]],
  ['20T', [20e12]],
  ['1.92T', [1.92e12]],
  ['960G', [ssd960]],
  ['2.73T', [Math.round(2.73 * 2 ** 40)]],
  ['2 x 3,6T + 16.4T', [3.6, 3.6, 16.4].map((size) => Math.round(size * 2 ** 40))],
  ['20.0T', [20 * 2 ** 40]],
  ['894G', [894 * 2 ** 30]],
  ['4000 GB', [hdd4]],
  ['960', [ssd960]],
  ['1,92 TB', [1.92e12]],
  ['1.92TB', [1.92e12]],
  ['122 TB', [122e12]],
  ['61.44', [61.44e12]],
  ['122.88', [122.88e12]],
  ['122,88', [122.88e12]],
  ['122', [122e12]],
  ['153.6', [153.6e12]],
  ['245.76', [245.76e12]],
  ['122.88 GB', [122.88e9]],
  ['2 x 122.88 + 480', [122.88e12, 122.88e12, 480e9]],
  ['100 x 4', Array(100).fill(hdd4)],
  ['32 GiB', [2 ** 35]],
  ['2 x 4 TB + 8 TB', [hdd4, hdd4, hdd8]],
  ['4, 8', [hdd4, hdd8]],
  ['4,4,8,8', [hdd4, hdd4, hdd8, hdd8]],
  ['4, 4, 8, 8', [hdd4, hdd4, hdd8, hdd8]],
  ['4,8,18 TB', [hdd4, hdd8, 18e12]],
  ['1,92, 3,84', [1.92e12, 3.84e12]],
  ['4TB,8TB', [hdd4, hdd8]],
])('reads %s in both languages', (text, value) => {
  for (const lang of ['de', 'en'] as const)
    expect(readSizes(text, lang, [], 100)).toEqual({ ok: true, value });
});

it.each([100, 120, 128, 146, 200, 240, 250, 256, 300, 400, 480, 480.1, 500, 512, 931.5, 1920])(
  'reads %d as gigabytes',
  (size) =>
    expect(readSizes(String(size), 'en', [], 100)).toEqual({ ok: true, value: [Math.round(size * 1e9)] }),
);

it('shows a large SSD with the size on its label', () => {
  expect(sizesText('de', diskRow([122.88e12]))).toBe('122,88\u00a0TB');
});

it.each(['', '+', '0', '-4', 'big', '4 h', '1 MB', '2 PB', '0 x 4 TB', '4 + x', '1,92,3,84'])(
  'refuses "%s"',
  (text) => {
    expect(readSizes(text, 'en', [], 100).ok).toBe(false);
  },
);

it.each(['de', 'en'] as const)('reads the rounded sizes that it shows as the exact ones in %s', (lang) => {
  const sizes = [1_920_383_410_176, 4e12, 4e12, 2 ** 41, diskSizeRange.minimum, diskSizeRange.maximum];
  expect(readSizes(sizesText(lang, diskRow(sizes)), lang, sizes, 100)).toEqual({ ok: true, value: sizes });
});

it.each([
  '101x4',
  '2400x4 TB',
  '2.400 x 4 TB',
  '2,400 × 4',
  '2 400*4',
  '60x4 + 60x8',
  `${'9'.repeat(400)}x4`,
])('names the most disks for too many in "%s"', (text) => {
  const issue = { code: 'too-large', maximum: 100, inclusive: true };
  expect(readSizes(text, 'en', [], 100)).toEqual({ ok: false, issue });
});

it.each([
  ['en', '3.840 GB', 'Read as 3.84 GB. Did you mean 3 840 GB?'],
  ['en', '2 x 4 TB + 2 x 1.920 GB', 'Read as 1.92 GB. Did you mean 1 920 GB?'],
  ['en', '1,920 TB', 'Read as 1.92 TB.'],
  ['de', '3,840 GB', expect.stringMatching(/3,84 GB.*3 840 GB.*\?$/)],
  ...['3.84 TB', '3840 GB', '960', '4T', '2.73T', '4,4,8'].map((text) => ['en', text, '']),
])('says in %s how %s was read if that is not obvious', (lang, text, note) => {
  expect(sizesNote(text, lang).replace(/\s/g, ' ')).toEqual(note);
});
