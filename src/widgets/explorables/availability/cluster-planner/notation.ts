/** Reads the planner's amounts and prices as people type them. */
import { accepted, type Checked } from '#availability/issue.ts';
import { readQuantity } from '#availability/notation/quantity.ts';
import type { Unit } from '#availability/notation/units.ts';
import type { Lang } from '../../../authoring.ts';

/** What may follow a size, as in `200 GB RAM` or `400 MB/s`. */
const AFTER_SIZE = /\s*(?:\/s|(?:of\s+)?(?:ram|memory|data|daten|arbeitsspeicher))\s*$/i;
/** Matches `GB` and `Gigabyte`, but not `GiB`. */
const DECIMAL_UNIT = /([kmgtp])(?:ilo|ega|iga|era|eta)?b(?:ytes?)?\b/i;

/** Prepares typed text for `readQuantity`. Memory is sold in binary units, so its `GB` means GiB. */
export function amountText(typed: string, unit: Unit): string {
  const text = typed.replace(AFTER_SIZE, '') || typed;
  return unit === 'GiB' ? text.replace(DECIMAL_UNIT, '$1iB') : text;
}

export interface Money {
  readonly amount: number;
  /** As typed, with any word on tax, such as `€ net`. Empty if there was none. */
  readonly currency: string;
}

export const MONEY_RANGE = { minimum: 0, maximum: 1e9 } as const;
/** Matches `€`, `Euro` or `CHF`, and `netto` or `incl. VAT`. */
export const CURRENCY =
  /\p{Sc}|(?:euros?|eur|chf|usd|gbp|dollars?|franken|pounds?|net(?:to)?|brutto|gross|(?:(?:zzgl|inkl|incl|excl?|plus)\.? )?(?:vat|mwst|ust))\b/giu;
/** The German `T€` and `TEUR` are thousands of euros. */
const THOUSAND_EUROS = /T(?=€|EUR\b)/;
/** The dash of `12.000,–`, and the `/h` of an hourly cost. */
const AFTER_PRICE = /[.,][-–]+|\/\s*(?:h|hour|std|stunde)\b\.?/gi;

/** No price has three decimals, so `21.000` and `21,000` are the same, unless a word such as `Mio.` follows. */
const THOUSANDS = /(?<![\d.,])([1-9]\d{0,2})[.,](\d{3})(?![\d.,]|\s*[kmt])/i;

/** Reads a price such as `12.000 €` or `$12k`. An empty text is no price. */
export function readMoney(typed: string, lang: Lang): Checked<Money | undefined> {
  if (typed.trim() === '') return accepted(undefined);
  const number = typed
    .replace(THOUSAND_EUROS, 'k')
    .replace(CURRENCY, '')
    .replace(AFTER_PRICE, '')
    .replace(/\s\.$/, '');
  const amount = readQuantity(number.replace(THOUSANDS, '$1$2'), lang, '', MONEY_RANGE);
  return amount.ok
    ? accepted({ amount: amount.value, currency: typed.match(CURRENCY)?.join(' ') ?? '' })
    : amount;
}
