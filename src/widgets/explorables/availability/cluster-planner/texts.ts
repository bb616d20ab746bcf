/** Returns the cluster planner's translated texts, and formats its times, amounts and prices. */
import { fixedDecimals, formatNumber, significant } from '#availability/notation/format-number.ts';
import { roundFloatNoise } from '#availability/notation/units.ts';
import de from '#content/i18n/cluster-planner.de.json' with { type: 'json' };
import en from '#content/i18n/cluster-planner.en.json' with { type: 'json' };
import { TB } from '#course/models/cluster-planner/disks.ts';
import { type Lang, noBreakSpace } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { decimalText } from '../../../ui/text/byte-text.ts';
import type { Money } from './notation.ts';

export type TextKey = keyof typeof de;
export const plannerTexts = (lang: Lang) => textsFor(lang, { de, en });

export const withSymbol = (lang: Lang, value: number, symbol: string, digits = significant(5)): string =>
  `${formatNumber(value, lang, digits)}${noBreakSpace}${symbol}`.trim();

export const terabytesText = (lang: Lang, terabytes: number, digits?: number): string =>
  decimalText(terabytes * TB, lang, digits);

/** Rounds up, so that a time that misses a limit never reads like the limit. */
export function timeText(lang: Lang, minutes: number): string {
  const hours = minutes / 60;
  const spell = (unit: 'minutes' | 'hours' | 'days', value: number, steps: number): string => {
    const count = Math.ceil(roundFloatNoise(value * steps)) / steps;
    return plannerTexts(lang).plural(unit, count, { count: formatNumber(count, lang) });
  };
  if (hours < 2 && hours !== 1) return spell('minutes', minutes, 1);
  return hours < 72 ? spell('hours', hours, hours < 10 ? 10 : 1) : spell('days', hours / 24, 10);
}

export function moneyText(lang: Lang, { amount, currency }: Money): string {
  const digits = fixedDecimals(Number.isInteger(amount) ? 0 : 2);
  return lang === 'en' && currency.length === 1
    ? currency + formatNumber(amount, lang, digits)
    : withSymbol(lang, amount, currency, digits);
}
