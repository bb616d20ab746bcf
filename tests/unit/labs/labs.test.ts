/** Checks for every built-in exercise, in addition to those of `exercise check`. */
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { markdownTypographyErrors } from '#tools/content/typography.ts';

/** Returns every string in a tree as a [path, text] pair. */
function leaves(value, path = '') {
  if (typeof value === 'string') return [[path, value]];
  return Object.entries(value).flatMap(([key, inner]) => leaves(inner, `${path}/${key}`));
}

describe.each(CATALOG)('$id', ({ source }) => {
  const texts = Object.entries(source.file.texts).map(([lang, tree]) => [lang, leaves(tree)]);

  it('has every text in every language', () => {
    const places = texts.map(([lang, found]) => [lang, found.map(([path]) => path).sort()]);
    expect(places).toEqual(LANGUAGES.map((lang) => [lang, places[0][1]]));
  });

  it('follows the typography of the course', () => {
    expect(
      texts.flatMap(([lang, found]) => found.flatMap(([, text]) => markdownTypographyErrors(lang, text))),
    ).toEqual([]);
  });
});
