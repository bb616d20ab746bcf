/** Forbids pictographic characters, which a system may draw as colour emoji regardless of the style sheet. */
import { expect, it } from 'vitest';
import { filesAndExamples } from '../support/doc-examples.ts';

const FILES = '{src,content,labs,public}/**/*.{ts,tsx,js,astro,css,json,yaml,md,mdx,mmd,svg,html}';
const ALLOWED = new Map([
  // The real hostnamectl prints this symbol, which has no emoji form.
  ['src/shell/programs/systemd/hostnamectl.ts', '\u{1f5b3}'],
]);

const ESCAPE = /(?:\\u\{?|&#x|(?<=content: ")\\)([\da-f]{4,5})\b/gi;

function pictographsIn(source: string): string[] {
  const text = source.replace(ESCAPE, (_, hex) => String.fromCodePoint(Number.parseInt(hex, 16)));
  return text.match(/\p{Extended_Pictographic}|\ufe0f/gu) ?? [];
}

it.each(["'▶'", String.raw`'\u25b6'`, String.raw`'\u{25b6}'`, '&#x25B6;', String.raw`content: "\25b6"`])(
  'finds the symbol in %s',
  (source) => expect(pictographsIn(source)).toEqual(['▶']),
);

it('finds no emoji in the sources and the content', () => {
  const files = filesAndExamples(FILES);
  const found = files.flatMap(({ path, text }) =>
    pictographsIn(text)
      .filter((symbol) => symbol !== ALLOWED.get(path))
      .map((symbol) => `${path}: ${symbol}`),
  );
  expect(files.map(({ path }) => path)).toContain('src/widgets/workbench/web-interface/marks.ts');
  expect(found).toEqual([]);
});
