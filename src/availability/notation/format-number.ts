/** Locale-aware number formatting. */

import type { Lang } from '#i18n/language.ts';
import { LOCALES } from '#i18n/language.ts';

/** The precision to format with. `exact` prints enough digits to parse back to the same number. */
export type Digits =
  | { readonly kind: 'exact' }
  | { readonly kind: 'decimals'; readonly minimum?: number; readonly maximum: number }
  | { readonly kind: 'significant'; readonly maximum: number };

export const exact: Digits = { kind: 'exact' };
export const upToDecimals = (maximum: number): Digits => ({ kind: 'decimals', maximum });
export const fixedDecimals = (count: number): Digits => ({
  kind: 'decimals',
  minimum: count,
  maximum: count,
});
/** Returns a precision of at most `maximum` significant digits. */
export const significant = (maximum: number): Digits => ({ kind: 'significant', maximum });

/** Formats a number: `1.234,5` in German, `1,234.5` in English. Infinity is ∞. */
export function formatNumber(value: number, lang: Lang, digits: Digits = significant(4)): string {
  return formatterFor(lang, digits).format(Object.is(value, -0) ? 0 : value);
}

const formatters = new Map<string, Intl.NumberFormat>();

function formatterFor(lang: Lang, digits: Digits): Intl.NumberFormat {
  const key = `${lang} ${JSON.stringify(digits)}`;
  const known = formatters.get(key);
  if (known) return known;
  const created = new Intl.NumberFormat(LOCALES[lang], optionsFor(digits));
  formatters.set(key, created);
  return created;
}

function optionsFor(digits: Digits): Intl.NumberFormatOptions {
  switch (digits.kind) {
    case 'exact':
      return { maximumSignificantDigits: 17 };
    case 'decimals':
      return { minimumFractionDigits: digits.minimum ?? 0, maximumFractionDigits: digits.maximum };
    case 'significant':
      return { maximumSignificantDigits: digits.maximum };
  }
}
