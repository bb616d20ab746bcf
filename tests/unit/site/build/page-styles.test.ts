import { describe, expect, it } from 'vitest';
import { withNeededStyles } from '#site/build/page-styles.ts';
import { canApply, namesIn, parseRules } from '#site/build/style-rules.ts';

const DOCK = '/src/widgets/activities/transcript/mount.tsx';
const SHEETS = {
  'workbench.css': '.sign{top:0}.wb{top:1px}',
  'figure.css': '.sign{top:0}@layer parts{.figure{top:2px}}',
  'dialog.css': '.dialog{top:3px}',
  'server.css': '.added-by-script{top:4px}',
};
const graph = {
  sources: new Map(Object.entries(SHEETS).map(([id, css]) => [css, [id]])),
  modules: new Map(['run', 'terminal', 'figure'].map((name) => [`_astro/${name}.js`, [name]])),
  imports: new Map(
    Object.entries({
      run: [DOCK],
      [DOCK]: ['terminal'],
      terminal: ['workbench.css', 'dialog.css'],
      figure: ['figure.css', 'dialog.css'],
      'workbench.css': [],
      'figure.css': [],
      'dialog.css': [],
    }),
  ),
};
const TERMINAL =
  '<astro-island client="reached" component-url="/c/_astro/terminal.js"><div data-terminal="a" class="wb"></div></astro-island>';

/** Lists the sheets that a page with this body keeps, in their order. Those that load later are in brackets. */
function stylesFor(body: string, separator = '\n'): string {
  const [linked, ...inline] = Object.values(SHEETS);
  const head = `<link rel="stylesheet" href="/c/_astro/w.css"><style>${inline.join(separator)}\n</style>`;
  const built = new Map([
    ['_astro/w.css', Buffer.from(`${linked}\n`)],
    ['index.html', Buffer.from(`<head>${head}</head>${body}`)],
  ]);
  const site = withNeededStyles(built, '/c/', graph);
  const tags = String(site.get('index.html')).matchAll(/rel="(.*?)" href="\/c\/(.*?)"|<style>(.*?)</gs);
  return [...tags]
    .flatMap(([, rel, file, css = String(site.get(file))]) =>
      Object.keys(SHEETS)
        .filter((name) => css.includes(SHEETS[name]))
        .map((name) => (rel === 'terminal-styles' ? `(${name})` : name)),
    )
    .join(' ');
}

describe('the style sheets of a page', () => {
  it.each([
    ['only text', '<p>Text</p>', 'server.css'],
    ['a still figure', '<p class="figure sign">', 'figure.css server.css'],
    ['an island', '<astro-island component-url="/c/_astro/figure.js">', 'figure.css dialog.css server.css'],
    [
      'a Run button',
      '<script type="module" src="/c/_astro/run.js">',
      '(workbench.css) (dialog.css) server.css',
    ],
    ['a terminal', TERMINAL, 'workbench.css (dialog.css) server.css'],
    ['a folded terminal', `<details>${TERMINAL}</details>`, '(workbench.css) (dialog.css) server.css'],
    [
      'a terminal that starts at once',
      TERMINAL.replace('reached', 'load'),
      'workbench.css dialog.css server.css',
    ],
  ])('with %s', (_name, body, expected) => {
    expect(stylesFor(body)).toBe(expected);
  });

  it.each(['', '\r\n\r\n', '/* next */'])('do not depend on the %j between inline sheets', (separator) => {
    expect(stylesFor('<p class="figure sign">', separator)).toBe('figure.css server.css');
  });

  it('all stay if a style element holds rules of unknown origin', () => {
    expect(stylesFor('<p>Text</p>', '.unknown{top:0}')).toBe('figure.css dialog.css server.css');
  });
});

it.each([
  ['.a .x{top:.5em}', false],
  ['[data-tone=failed]{top:0}', true],
  ['[data-tone=healthy]{top:0}', false],
  ['.a[data-open]{top:0}', true],
  ['.x,.a{top:0}', true],
  [':where(.x,.y) .a{top:0}', false],
  [':is(.x,:where(.y,.a)){top:0}', true],
  [':is(.x,p) .a{top:0}', true],
  ['.x{content:"}.a{"}', false],
  ['/* .x */\n.a {\n  top: 0;\n}', true],
  ['.a[href$=".pdf"]{top:0}', true],
  ['.x[title="b,.a"]{top:0}', false],
  ['.\\61{top:0}', true],
  ['[data-tone="healthy"]{top:0}', false],
  ['[data-tone^=fail]{top:0}', true],
  ['.a:not(.x){top:0}', true],
  ['@media (width>=1.5em){.x{top:0}.a{top:0}}', true],
])('%s can apply to a failed part of the class a: %s', (css, expected) => {
  expect(parseRules(css).some((rule) => canApply(rule, namesIn('<p class="a" data-tone="failed">')))).toBe(
    expected,
  );
});

it('tells a rule from its copy in a media query', () => {
  const texts = parseRules('.a{top:0}@media print{.a{top:0}}.a{top:0}').map(({ text }) => text);
  expect(texts.map((text) => text === texts[0])).toEqual([true, false, true]);
});
