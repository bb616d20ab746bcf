import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parsePublicAddress } from '#widgets/ui/frame/public-address.ts';

const written = globSync('**/*.mdx', { cwd: 'content/docs' }).map((file) =>
  file.replace(/(?:\/?index)?\.mdx$/, '/'),
);
const released = readFileSync('tests/released/routes.txt', 'utf8').split('\n');
const PAGES = [...written, ...released]
  .filter((path) => path.endsWith('/'))
  .map((path) => path.replace(/^\//, ''));

it.each(['https://example.org/', 'https://example.org/course/', 'https://example.org/it/kurs/'])(
  'finds the root %s in the address of every page',
  (root) => {
    // Directly below the host, `course/` is taken for the folder of the course.
    const pages = PAGES.filter((page) => root !== 'https://example.org/' || !page.startsWith('course/'));
    expect(pages).toEqual(expect.arrayContaining(['en/presenter/webinar/', 'clustering/quorum/', 'en/']));
    const addresses = pages.flatMap((page) =>
      [page, page.slice(0, -1), `${page}index.html`, `${page}?view=speaker#slide-7`].map(
        (path) => root + path,
      ),
    );
    expect(addresses.filter((address) => parsePublicAddress(address) !== root)).toEqual([]);
  },
);

it.each([
  ['https://example.org/tools/quorate/', 'https://example.org/tools/quorate/'],
  ['https://example.org/en/academy/', 'https://example.org/en/academy/'],
  ['https://example.org/zfs/en/', 'https://example.org/zfs/'],
  ['https://example.org/demo/presenter/webinar/', 'https://example.org/demo/'],
])('keeps the folder of the course in %s', (typed, root) => {
  expect(parsePublicAddress(typed)).toBe(root);
});
