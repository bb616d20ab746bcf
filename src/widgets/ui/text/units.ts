/** Numbers with their units, in the notation of the page's language. */
import { formatNumber, significant } from '#availability/notation/format-number.ts';
import type { Lang } from '#i18n/language.ts';

export const withUnit = (lang: Lang, value: number, unit: string) =>
  `${formatNumber(value, lang, significant(3))}\u00a0${unit}`;
