/**
 * Parses and formats percentages. Accepts `99,99 %`, `99.99` and `0.9999`, and prints enough decimals to show all
 * nines.
 */

import { type Lang, narrowNoBreakSpace } from '#i18n/language.ts';
import { ninesOf, slideClassOf } from '../classes.ts';
import { accepted, type Checked, type Range, rangeIssue, refused } from '../issue.ts';
import { exact, formatNumber, upToDecimals } from './format-number.ts';
import { readQuantity } from './quantity.ts';

/**
 * Parses a percentage into a fraction. A number with a percent sign, or of at least 1, is a percentage. A bare number
 * below 1 is the fraction itself, since 0.9999 per cent is implausible. `range` applies to the fraction (default 0 …
 * 1); range issues are reported in per cent.
 */
export function readPercent(
  text: string,
  lang: Lang,
  range: Range = { minimum: 0, maximum: 1 },
): Checked<number> {
  const limits = percentRange(range);
  const percent = mapChecked(readQuantity(text, lang, '%', limits), shareOf);
  if (/[%\p{L}]\.?$/u.test(text.trim())) return percent;
  const share = readQuantity(text, lang, '', { minimumExclusive: 0, maximumExclusive: 1 });
  if (!share.ok) return percent;
  const issue = rangeIssue(percentOf(share.value), limits);
  return issue ? refused(issue) : share;
}

function mapChecked(read: Checked<number>, change: (value: number) => number): Checked<number> {
  return read.ok ? accepted(change(read.value)) : read;
}

/**
 * Converts a percentage to a fraction by moving the decimal point, which avoids the rounding error of a division:
 * 99.99 gives 0.9999.
 */
function shareOf(percent: number): number {
  return shiftDecimalPoint(percent, -2);
}

/** Converts a fraction to a percentage by moving the decimal point: 0.9999 gives 99.99. */
export function percentOf(share: number): number {
  return shiftDecimalPoint(share, 2);
}

function shiftDecimalPoint(value: number, places: number): number {
  const [digits, exponent = '0'] = String(value).split('e');
  return Number(`${digits}e${Number(exponent) + places}`);
}

function percentRange(range: Range): Range {
  return Object.fromEntries(Object.entries(range).map(([limit, value]) => [limit, value * 100]));
}

/** Formats a fraction as a percentage with a percent sign, without rounding. */
export function formatPercentExactly(share: number, lang: Lang): string {
  return withSign(formatNumber(percentOf(share), lang, exact));
}

/** Formats a fraction as a percentage with at most `decimals` decimals. */
export function formatPercent(share: number, lang: Lang, decimals = 2): string {
  return withSign(formatNumber(percentOf(share), lang, upToDecimals(decimals)));
}

/**
 * Formats an availability with `digits` significant digits of the unavailability: 99.99 %, 99.9696 %, 99.99999074 %.
 * Never rounds up to a higher availability class, another nine or 100 %.
 */
export function formatAvailability(unavailability: number, lang: Lang, digits = 3): string {
  return formatPercentExactly(roundAvailability(unavailability, digits), lang);
}

/** The availability that `formatAvailability` prints, as a fraction. */
export function roundAvailability(unavailability: number, digits = 3): number {
  const missingPercent = unavailability * 100;
  const leading = missingPercent > 0 ? Math.floor(Math.log10(missingPercent)) : 0;
  const decimals = Math.min(13, Math.max(2, digits - 1 - leading));
  const nearest = Number(missingPercent.toFixed(decimals));
  const missing = overstates(nearest / 100, unavailability) ? nearest + 10 ** -decimals : nearest;
  return shareOf(Number((100 - missing).toFixed(decimals)));
}

/** Whether a rounded unavailability suggests a level that the exact one misses by more than floating-point noise. */
function overstates(rounded: number, unavailability: number): boolean {
  if (rounded === 0) return unavailability > 0;
  if (unavailability - rounded <= Number.EPSILON) return false;
  return ninesOf(rounded) > ninesOf(unavailability) || slideClassOf(rounded) !== slideClassOf(unavailability);
}

function withSign(number: string): string {
  return `${number}${narrowNoBreakSpace}%`;
}
