import { expect, it } from 'vitest';
import { emptyClientFiles, preloadedPage } from '../../../../src/site/build/preload.ts';

const client = emptyClientFiles();
client.scripts.set('_astro/First.js', { imports: ['_astro/player.js'], bytes: 1 });

const figure = (name) =>
  `<figure class="live-figure" id="${name}"><astro-island client="visible" component-url="/kurs/_astro/${name}.js" renderer-url="/kurs/_astro/renderer.js"><div class="live-player"></div></astro-island></figure>`;

function pageWith(text) {
  const html = `<head></head><div class="sl-markdown-content">${text}${figure('First')}${figure('Second')}</div>`;
  return preloadedPage(html, 'lesson/index.html', '/kurs/', client);
}

const preloadsAfter = (text) => pageWith(text).match(/(?<=modulepreload" href=")[^"]+/g) ?? [];

it('preloads the scripts of a figure at the top of a page, and of no later one', () => {
  expect(preloadsAfter(`<p>One sentence.</p><script>${'code;'.repeat(500)}</script>`)).toEqual([
    '/kurs/_astro/First.js',
    '/kurs/_astro/renderer.js',
    '/kurs/_astro/player.js',
  ]);
});

it('starts only that figure at once, and marks it for the style sheet', () => {
  const page = pageWith('');
  expect(page.match(/(?<=client=")\w+/g)).toEqual(['load', 'visible']);
  expect(page.match(/id="\w+" data-first-figure/g)).toEqual(['id="First" data-first-figure']);
});

it('preloads nothing if the first figure follows a long text', () => {
  expect(preloadsAfter('<p>One sentence.</p>'.repeat(100))).toEqual([]);
});
