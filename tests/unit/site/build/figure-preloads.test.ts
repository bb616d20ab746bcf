import { runInNewContext } from 'node:vm';
import { expect, it, vi } from 'vitest';
import { caseKey } from '../../../../src/course/quiz/pictures/entry.ts';
import { emptyClientFiles, preloadedPage } from '../../../../src/site/build/preload.ts';
import { fragmentTo } from '../../../../src/widgets/ui/frame/fragment.ts';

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

it('preloads the practice page’s scripts, and the drawing of a linked puzzle or of a newcomer’s first question', () => {
  const files = emptyClientFiles();
  files.scripts.set('_astro/Practice.js', { imports: ['_astro/cast.js'], bytes: 1 });
  files.scripts.set('_astro/loss.js', { imports: ['_astro/cast.js', '_astro/orders.js'], bytes: 1 });
  files.scriptOf.set('/src/widgets/study/pictures/drawings/data-loss.tsx', '_astro/loss.js');
  files.scriptOf.set('/src/widgets/study/pictures/drawings/failover.tsx', '_astro/failover.js');
  const html = '<head></head><astro-island client="load" component-url="/kurs/_astro/Practice.js"></body>';
  const page = preloadedPage(html, 'en/practice/index.html', '/kurs/', files);
  const template = (id) => ({ content: new RegExp(`<template id="${id}">(.*?)</template>`).exec(page)?.[1] });

  const preloadedFor = (hash) => {
    const append = vi.fn();
    const currentScript = { previousElementSibling: template('page-scripts') };
    const document = { head: { append }, getElementById: template, currentScript };
    runInNewContext(/<script>(.*)<\/script>/.exec(page)[1], { location: { hash }, document });
    return append.mock.calls.join('').match(/(?<=href="\/kurs\/)[^"]+/g);
  };
  const always = ['_astro/Practice.js', '_astro/cast.js', 'en/questions/pictures.json'];
  const puzzle = caseKey({ id: 'M7-P1', family: 'data-loss' }, { runs: 3 });
  expect(preloadedFor(fragmentTo('practice', { puzzle }))).toEqual([
    ...always,
    '_astro/loss.js',
    '_astro/orders.js',
  ]);
  expect(preloadedFor('').slice(0, 5)).toEqual([
    ...always,
    '_astro/failover.js',
    'en/questions/failover.json',
  ]);
});
