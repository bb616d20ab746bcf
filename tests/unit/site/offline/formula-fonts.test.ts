import { readdirSync } from 'node:fs';
import katex from 'katex';
import { expect, it } from 'vitest';
import { withoutUnusedFonts } from '#site/offline/formula-fonts.ts';

const fonts = readdirSync('node_modules/katex/dist/fonts').filter((name) => name.endsWith('.woff2'));

function fontsFor(tex: string): string[] {
  const site = new Map(fonts.map((name) => [`_astro/${name}`, Buffer.alloc(0)]));
  site.set('index.html', Buffer.from(katex.renderToString(tex)));
  return [...withoutUnusedFonts(site).keys()].flatMap(
    (path) => /KaTeX_(?!Size)(.+)\.woff2/.exec(path)?.[1] ?? [],
  );
}

it('keeps only the basic fonts for a plain formula', () => {
  expect(fontsFor('A = \\frac{\\text{MTBF}}{t}')).toEqual(['Main-Regular', 'Math-Italic']);
});

it.each([
  ['\\mathbb{R}', 'AMS-Regular'],
  ['a \\leqslant b', 'AMS-Regular'],
  ['\\mathcal{O}', 'Caligraphic-Regular'],
  ['\\mathfrak{g}', 'Fraktur-Regular'],
  ['\\textbf{a}', 'Main-Bold'],
  ['\\mathit{a}', 'Main-Italic'],
  ['\\boldsymbol{a}', 'Math-BoldItalic'],
  ['\\textsf{a}', 'SansSerif-Regular'],
  ['\\mathscr{L}', 'Script-Regular'],
  ['\\texttt{a}', 'Typewriter-Regular'],
])('keeps the font that %s needs', (tex, font) => {
  expect(fontsFor(tex)).toContain(font);
});
