/** Chooses between the singular and plural forms of a text. */
import { type Lang, LOCALES } from './language.ts';

/** German and English use `one` and `other`. A missing form falls back to `other`. */
export type PluralForms = Readonly<Partial<Record<Intl.LDMLPluralRule, string>> & { other: string }>;

const ONLY_ONE_IS_SINGULAR: readonly Lang[] = ['de', 'en'];

const rules: Partial<Record<Lang, Intl.PluralRules>> = {};

export function pluralCategory(lang: Lang, count: number): Intl.LDMLPluralRule {
  // A page's first `Intl` object is slow to create, so the usual cases go without it.
  if (count === 1) return 'one';
  if (Number.isInteger(count) && count >= 0 && ONLY_ONE_IS_SINGULAR.includes(lang)) return 'other';
  rules[lang] ??= new Intl.PluralRules(LOCALES[lang]);
  return rules[lang].select(count);
}

/** Picks the form for `count`. For a text in `content/i18n`, use `text.plural` instead. */
export function plural(lang: Lang, count: number, forms: PluralForms): string {
  return forms[pluralCategory(lang, count)] ?? forms.other;
}
