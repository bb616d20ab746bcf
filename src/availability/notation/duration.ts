/** Parses durations such as `8 h`, `52,6 min`, `3 a` and `2 min 10 s`, and formats them with a no-break space. */

import { unitSymbol } from '#i18n/duration.ts';
import { type Lang, LOCALES, noBreakSpace } from '#i18n/language.ts';
import { accepted, type Checked, type Range } from '../issue.ts';
import { type Digits, exact, formatNumber, significant } from './format-number.ts';
import { chooseReading, quantityReadings } from './quantity.ts';
import { type Duration, durationIn, hoursOf, readableUnit, type TimeUnit } from './time-unit.ts';
import { isTimeUnit, type Quantity } from './units.ts';

/**
 * Parses a duration; a number without a unit has `defaultUnit`. Several parts (`1 h 30 min`) are summed in the unit
 * of the last one. `hours` is the allowed range of the total. Fails on an invalid number, an unknown unit or a value
 * out of range.
 */
export function readDuration(
  text: string,
  lang: Lang,
  defaultUnit: TimeUnit,
  hours: Range = {},
): Checked<Duration> {
  const durationOf = ({ value, unit }: Quantity): Duration => ({
    value,
    unit: isTimeUnit(unit) ? unit : defaultUnit,
  });
  const read = chooseReading(quantityReadings(text, lang, defaultUnit), hours, (reading) =>
    hoursOf(durationOf(reading)),
  );
  return read.ok ? accepted(durationOf(read.value)) : read;
}

/** Formats a duration with its unit symbol: `52,6 min`. */
export function formatDuration({ value, unit }: Duration, lang: Lang, digits: Digits = exact): string {
  return `${formatNumber(value, lang, digits)}${noBreakSpace}${unitSymbol(unit, lang)}`;
}

const INTL_UNITS: Readonly<Record<TimeUnit, string>> = {
  s: 'second',
  min: 'minute',
  h: 'hour',
  d: 'day',
  w: 'week',
  mo: 'month',
  a: 'year',
};

/** Formats a duration with its unit spelled out: `1 year`, `2,5 Stunden`. */
export function spellDuration({ value, unit }: Duration, lang: Lang): string {
  return value
    .toLocaleString(LOCALES[lang], {
      style: 'unit',
      unit: INTL_UNITS[unit],
      unitDisplay: 'long',
      maximumSignificantDigits: 15,
    })
    .replace(' ', noBreakSpace);
}

/** Formats hours in the most readable unit, by default with three significant digits. */
export function formatHours(hours: number, lang: Lang, digits: Digits = significant(3)): string {
  return formatDuration(durationIn(readableUnit(hours), hours), lang, digits);
}
