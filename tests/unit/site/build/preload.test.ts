import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { caseKey } from '#course/quiz/pictures/entry.ts';
import { inlineScript } from '#site/build/bundle-script.ts';
import { withEmbedMarks } from '#site/build/embeds.ts';
import { preloader } from '#site/build/preload.ts';
import { isOnFirstScreen } from '#site/figures/live/player-props.ts';
import { fragmentTo } from '#widgets/ui/frame/fragment.ts';

const script = (name) => `_astro/${name}.js`;
const widget = (fields) => ({ preloads: [], lazy: {}, embed: false, ...fields });
const client = {
  scripts: new Map([
    [script('Lab'), { imports: [script('frame')], styles: [], bytes: 2 }],
    [script('Figure'), { imports: [script('frame')], styles: [], bytes: 2 }],
    [script('web'), { imports: [script('frame')], styles: ['_astro/web.css'], bytes: 2 }],
  ]),
  scriptOf: script,
  widgets: new Map([
    [script('Lab'), widget({ preloads: ['shell'], lazy: { click: ['web', '/help.json'] } })],
    [script('Demo'), widget({ preloads: ['shell'], anchor: 'demo', embed: true })],
    [script('Figure'), widget({ figureTopic: 'quorum' })],
  ]),
};
const withPreloads = await preloader('/kurs/', client);

const island = (name, start) => `<astro-island component-url="/kurs/${script(name)}" client="${start}">`;
const pageWith = (body) => withPreloads(`<head></head><body>${body}</body>`, 'en/page/index.html');
const linksIn = (html) => html.match(/(?<=<link rel="\w*preload"[^>]* href="\/kurs\/)[^"]+/g) ?? [];
const groupOf = (html, name) =>
  linksIn(new RegExp(`<template id="${name}-scripts">.*?</template>`).exec(html)[0]);

it('preloads what a widget declares and what the page adds, and lists a lazy group without those', () => {
  const page = pageWith(`${island('Lab', 'load')}<div data-needs="ceph">`);
  expect(groupOf(page, 'page')).toEqual(['shell', 'ceph', 'Lab', 'frame'].map(script));
  expect(groupOf(page, 'click')).toEqual([script('web'), '_astro/web.css', 'en/help.json']);
});

it('leaves a page alone whose islands are undeclared or start later', () => {
  const body = island('Own', 'load') + island('Lab', 'reached') + island('Figure', 'visible');
  expect(pageWith(body)).toBe(`<head></head><body>${body}</body>`);
});

it('lists the scripts of a widget that a link can start', () => {
  expect(groupOf(pageWith(island('Demo', 'reached')), 'demo')).toEqual(['shell', 'Demo'].map(script));
});

it('requests the scripts of a figure that starts with the page in the head', () => {
  const [head] = pageWith(island('Figure', 'load')).split('</head>');
  expect(linksIn(head)).toEqual(['Figure', 'frame'].map(script));
});

it('marks only the declared islands that may not be embedded', () => {
  const page = withEmbedMarks(['Lab', 'Demo', 'Own'].map((name) => island(name, 'load')).join(''), client);
  expect(page.match(/\w+(?=\.js" client="load" data-no-embed>)/g)).toEqual(['Lab']);
});

it.each([
  ['One sentence.', 'first', true],
  ['One sentence.', 'second', false],
  ['One sentence. '.repeat(100), 'first', false],
  [
    `<Slide n="1">\n<PoolFigure view="second" state={1} />\n${'Notes. '.repeat(200)}\n</Slide>`,
    'first',
    true,
  ],
])('finds the figure on the first screen, case %#', (text, view, expected) => {
  const body = `${text}\n<PoolFigure view="first" />\n<PoolFigure view="second" />`;
  expect(
    isOnFirstScreen({ props: { view }, locals: { starlightRoute: { entry: { body } } } }, 'PoolFigure'),
  ).toBe(expected);
});

it('the practice page chooses the drawing of a linked puzzle, or else the first round', async () => {
  const code = await inlineScript('src/site/quizzes/practice-link.ts');
  const groupFor = (hash) => {
    const documentElement = { dataset: {}, toggleAttribute() {} };
    runInNewContext(code, { location: { hash }, document: { documentElement } });
    return documentElement.dataset.preloads;
  };
  const puzzle = caseKey({ id: 'M7-P1', family: 'data-loss' }, { runs: 3 });
  expect([groupFor(fragmentTo('practice', { puzzle })), groupFor('')]).toEqual(['data-loss', 'first-round']);
});
