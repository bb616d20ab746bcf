import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { isCutOff } from '#presenter/builder/read-image.ts';

const read = (path: string) => readFileSync(path, 'latin1');
const THUMBNAIL = '\xff\xe1\x00\x0a\xff\xd8\xff\xda\x00\x02\xff\xd9';

it.each([
  ['PNG', read('docs/images/tour.png')],
  ['WebP', read('src/site/landing/web-interface.en.webp')],
  ['JPEG with a thumbnail', `\xff\xd8${THUMBNAIL}\xff\xda\x00\x02${'\x12\xff\x00'.repeat(20)}\xff\xd9`],
])('finds a %s cut off, but accepts data after its end', (_, bytes) => {
  expect([bytes, `${bytes}appended`].map(isCutOff)).toEqual([false, false]);
  for (const length of [16, bytes.length / 2, bytes.length - 1])
    expect(isCutOff(bytes.slice(0, length))).toBe(true);
});

it('leaves an SVG to the browser, which refuses an incomplete one', () => {
  expect(isCutOff('<svg xmlns="http://www.w3.org/2000/svg"/>')).toBe(false);
});
