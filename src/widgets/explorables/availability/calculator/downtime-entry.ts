/** Reads a typed downtime, and converts it to the availability that it amounts to. */
import { type Period, periodHours, unavailabilityFromDowntime } from '../../../../availability/downtime.ts';
import { accepted, type Checked, type Range } from '../../../../availability/issue.ts';
import { readDuration } from '../../../../availability/notation/duration.ts';
import { hoursOf } from '../../../../availability/notation/time-unit.ts';
import { roundFloatNoise } from '../../../../availability/notation/units.ts';
import type { CalculatorSettings } from '../../../../course/models/calculator.ts';
import type { Lang } from '../../../../i18n/language.ts';

/** The periods that have a field, with the unit of a number that is typed without one. */
export const DOWNTIME_UNITS = { year: 'h', month: 'min' } as const;
export type DowntimePeriod = keyof typeof DOWNTIME_UNITS;

/** An availability cannot hold a much shorter downtime. */
const SHORTEST_HOURS = hoursOf({ value: 0.001, unit: 's' });

export function downtimeRange(period: Period, { year, service }: CalculatorSettings): Range {
  return { minimum: SHORTEST_HOURS, maximumExclusive: periodHours(period, year, service) };
}

export function availabilityWith(
  hours: number,
  period: Period,
  { year, service }: CalculatorSettings,
): number {
  return roundFloatNoise(1 - unavailabilityFromDowntime(hours, period, year, service));
}

export function readDowntime(
  text: string,
  lang: Lang,
  period: DowntimePeriod,
  settings: CalculatorSettings,
): Checked<number> {
  const read = readDuration(text, lang, DOWNTIME_UNITS[period], downtimeRange(period, settings));
  return read.ok ? accepted(availabilityWith(hoursOf(read.value), period, settings)) : read;
}
