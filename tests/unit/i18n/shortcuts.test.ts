import { describe, expect, it } from 'vitest';
import { LANGUAGES, LOCALES } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { pluralCategory } from '#i18n/plural.ts';

describe.each(LANGUAGES)('the shortcuts around Intl in %s', (lang) => {
  it('give the same lists', () => {
    for (const type of ['conjunction', 'disjunction'] as const)
      for (const length of [0, 1, 2, 3, 4]) {
        const parts = ['PMX1', 'PMX2', 'PMX3', 'PMX4'].slice(0, length);
        expect(formatList(parts, lang, type)).toBe(
          new Intl.ListFormat(LOCALES[lang], { type }).format(parts),
        );
      }
  });

  it('give the same plural forms', () => {
    for (const count of [-1, 0, 0.5, 1, 1.5, 2, 11, 21, 101, 1e6])
      expect(pluralCategory(lang, count)).toBe(new Intl.PluralRules(LOCALES[lang]).select(count));
  });
});
