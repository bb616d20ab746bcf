import { expect, it } from 'vitest';
import { offlinePacks } from '#site/offline/write-packs.ts';
import { CATALOG_PATH, unpack } from '#widgets/study/offline/pack.ts';

const SHARED = ['_astro/a.js', '_astro/font.woff2', 'favicon.svg'];
const GERMAN = ['index.html', 'engine/index.html', 'questions/M1.json', 'search.json'];
const ENGLISH = ['en/index.html', 'en/questions/M1.json', 'en/search.json'];
const UNUSED = ['_astro/font.ttf', 'en/embed/a/index.html', 'embed.js'];

const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
const site = new Map(
  [...SHARED, ...GERMAN, ...ENGLISH, ...UNUSED].map((path) => [
    path,
    Buffer.concat([Buffer.from(`<nav>Übung →</nav><p>${path}</p><p></p><p></p>`), bytes]),
  ]),
);

function packOf(files, lang) {
  const packs = offlinePacks(files);
  const offer = JSON.parse(String(packs.get(CATALOG_PATH)))[lang];
  return { ...offer, content: packs.get(offer.path) };
}

it.each([
  ['de', GERMAN],
  ['en', ENGLISH],
])('the pack for %s restores its files byte for byte', async (lang, own) => {
  const { content, bytes: size } = packOf(site, lang);
  expect(size).toBe(content.length);
  const files = await Array.fromAsync(unpack(new Response(content)));
  expect(files.map(([path]) => path)).toEqual([...SHARED, ...own]);
  for (const [path, file] of files) expect(Buffer.from(await file.arrayBuffer())).toEqual(site.get(path));
});

it('leaves out prepared Worlds', async () => {
  const page =
    '<p>a</p><script type="application/json" data-prepared-start="{}">{"world":{}}</script><p>b</p>';
  const { content } = packOf(new Map([['index.html', Buffer.from(page)]]), 'de');
  const [[, file]] = await Array.fromAsync(unpack(new Response(content)));
  expect(await file.text()).toBe('<p>a</p><p>b</p>');
});

it('replaces a workbench’s first step by its loading view, and keeps the islands before it', async () => {
  const island = (view) => `<astro-island ssr><p>${view}</p><!--astro:end--></astro-island>`;
  const views =
    '<script type="text/plain" data-view="click"><p>b\n</p></script><script type="text/plain" data-view="loading"><p>c</p></script>';
  const page = `${island('e')}${island('a')}<div hidden data-first-views="type">${views}</div><p>d</p>`;
  const { content } = packOf(new Map([['index.html', Buffer.from(page)]]), 'de');
  const [[, file]] = await Array.fromAsync(unpack(new Response(content)));
  expect(await file.text()).toBe(`${island('e')}${island('c')}<p>d</p>`);
});

it('changes the version of a language only when one of its files changes', () => {
  const changed = new Map([...site, ['en/index.html', Buffer.from('new')]]);
  expect(packOf(changed, 'de').version).toBe(packOf(site, 'de').version);
  expect(packOf(changed, 'en').version).not.toBe(packOf(site, 'en').version);
});

it('rejects a truncated download and a login page', async () => {
  for (const body of [packOf(site, 'de').content.subarray(0, -9), '<html>Log in</html>'])
    await expect(Array.fromAsync(unpack(new Response(body)))).rejects.toThrow();
});
