/** Converts between an MTBF and the probability of a failure. Failures are independent, and do not depend on age. */
import type { Lang } from '#i18n/language.ts';
import { yearHours } from './downtime.ts';
import { readQuantity } from './notation/quantity.ts';

/** The probability that at least one of some devices fails in a period. By default, the annual failure rate. */
export function failureChance(mtbfHours: number, hours: number = yearHours.common, devices = 1): number {
  return -Math.expm1((-devices * hours) / mtbfHours);
}

/** The inverse of `failureChance` for one year. Six significant digits are enough to reproduce the typed rate. */
export function mtbfHoursOf(annualRate: number): number {
  return Number((-yearHours.common / Math.log1p(-annualRate)).toPrecision(6));
}

/** `AFR`, `annualized failure rate:`, `jährliche Ausfallrate von` */
const NAME = /\(?\bAFR\b\)?|(?:annual\w* |jährliche )?(?:failure rate|ausfall(?:rate|quote))/gi;
/** `per year`, `p.a.`, `/yr`, `pro Jahr`, `jährlich` */
const PER_YEAR =
  /(?:\/ ?|per |a |pro |im |je )(?:year|yr|annum|jahr|a|y)$|p\. ?a\.?$|pa$|annually$|jährlich$/i;
/** What joins the name to the number: `:`, `of`, `von` */
const JOINER = /^(?::|of|von)/i;
const PERCENT_SIGN = /%|prozent|per ?cent/i;
/** A percentage of at least this is read as an availability, unless the text calls it a failure rate. */
const LOWEST_AVAILABILITY_PERCENT = 90;

/** Reads `4.81%`, `AFR 4,81` or `2 % p.a.` as a share. Undefined for other text, and for a rate that gives no MTBF. */
export function readFailureRate(text: string, lang: Lang): number | undefined {
  const unnamed = text.replace(NAME, '');
  const number = unnamed.replace(/\s+/g, ' ').trim().replace(JOINER, '').replace(PER_YEAR, '').trim();
  const isNamed = unnamed !== text;
  const limit = isNamed ? 100 : LOWEST_AVAILABILITY_PERCENT;
  const percent = readQuantity(number, lang, '%', { minimumExclusive: 0, maximumExclusive: limit });
  return percent.ok && (isNamed || PERCENT_SIGN.test(number)) ? percent.value / 100 : undefined;
}

/** Whether a text means a percentage or a failure rate, even an impossible one. */
export const isRateText = (text: string): boolean => PERCENT_SIGN.test(text) || text.search(NAME) >= 0;
