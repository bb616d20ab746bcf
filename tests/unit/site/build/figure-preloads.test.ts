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

it('preloads the practice page’s scripts, and a drawing’s only from a link that names its family', () => {
  const files = emptyClientFiles();
  files.scripts.set('_astro/Practice.js', { imports: ['_astro/cast.js'], bytes: 1 });
  files.scripts.set('_astro/loss.js', { imports: ['_astro/cast.js', '_astro/orders.js'], bytes: 1 });
  files.scriptOf.set('/src/widgets/study/pictures/scenes/data-loss.tsx', '_astro/loss.js');
  const html = '<head></head><astro-island client="load" component-url="/kurs/_astro/Practice.js">';
  const page = preloadedPage(html, 'en/practice/index.html', '/kurs/', files);
  const [always, id, linked, script] = page.split(/<template id="(.*?)">|<\/template>/).filter(Boolean);
  const namesIn = (part) => part.match(/(?<=href="\/kurs\/)[^"]+/g);
  expect(namesIn(always)).toEqual(['_astro/Practice.js', '_astro/cast.js', 'en/questions/pictures.json']);
  expect(namesIn(linked)).toEqual(['_astro/loss.js', '_astro/orders.js']);

  const appendedFor = (hash) => {
    const append = vi.fn();
    const getElementById = (one) => (one === id ? { content: linked } : null);
    const context = { location: { hash }, document: { head: { append }, getElementById } };
    runInNewContext(/<script>(.*)<\/script>/.exec(script)[1], context);
    return append.mock.calls.join('');
  };
  const puzzle = caseKey({ id: 'M7-P1', family: 'data-loss' }, { runs: 3 });
  expect(appendedFor(fragmentTo('practice', { puzzle }))).toBe(linked);
  expect(appendedFor('')).toBe('');
});
