import { describe, expect, it } from 'vitest';
import { placeholderOf, splitByLanguage, type TextFile } from '#site/build/page-language.ts';
import { filesOfLanguage, mapPages } from '#site/build/site-files.ts';

const de: TextFile = { area: 'lab', lang: 'de', texts: { reset: 'Zurücksetzen' } };
const en: TextFile = { area: 'lab', lang: 'en', texts: { reset: 'Reset', hint: 'Hint' } };

const page =
  '<script src="/_astro/Lab.aaaaaaaa.js"></script><script src="/_astro/pure.cccccccc.js"></script>';
const site = new Map(
  Object.entries({
    'index.html': page,
    'en/index.html': page,
    '_astro/Lab.aaaaaaaa.js': 'import(`./texts.bbbbbbbb.js`)',
    '_astro/texts.bbbbbbbb.js': `import"./pure.cccccccc.js";a={de:${placeholderOf(de)},en:${placeholderOf(en)}}`,
    '_astro/pure.cccccccc.js': 'export{}',
  }).map(([path, text]) => [path, Buffer.from(text)]),
);

describe('the scripts of a built site', () => {
  const split = splitByLanguage(site, new Map([de, en].map((file) => [placeholderOf(file), file])));
  const written = mapPages(split.site, split.linkScripts);
  const replaced = [...site.keys()].filter((path) => !written.has(path));
  const text = (path: string) => String(written.get(path));

  it('contain the texts of one language, with English as the fallback', () => {
    expect(text('_astro/texts.bbbbbbbb.en.js')).toContain('{de:({}),en:({"reset":"Reset","hint":"Hint"})}');
    expect(text('_astro/texts.bbbbbbbb.de.js')).toContain(
      '{de:({"reset":"Zurücksetzen"}),en:({"hint":"Hint"})}',
    );
  });

  it('are reached from pages and scripts of the same language', () => {
    expect(text('index.html')).toContain('/_astro/Lab.aaaaaaaa.de.js');
    expect(text('en/index.html')).toContain('/_astro/Lab.aaaaaaaa.en.js');
    expect(text('_astro/Lab.aaaaaaaa.en.js')).toBe('import(`./texts.bbbbbbbb.en.js`)');
  });

  it('are shared between languages if they import no texts', () => {
    expect(replaced).toEqual(['_astro/Lab.aaaaaaaa.js', '_astro/texts.bbbbbbbb.js']);
    expect(text('en/index.html')).toContain('/_astro/pure.cccccccc.js');
  });

  it('go into the offline copy of their language only', () => {
    expect([...filesOfLanguage(written, 'en').keys()].sort()).toEqual([
      '_astro/Lab.aaaaaaaa.en.js',
      '_astro/pure.cccccccc.js',
      '_astro/texts.bbbbbbbb.en.js',
      'en/index.html',
    ]);
  });

  it('get a new name when a text changes', () => {
    expect(placeholderOf({ ...de, texts: { reset: 'Von vorn' } })).not.toBe(placeholderOf(de));
  });
});
