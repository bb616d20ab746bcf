/** Reads a typed downtime as the availability that it amounts to. */
import {
  periodHours,
  unavailabilityFromDowntime,
  type YearLength,
} from '../../../../availability/downtime.ts';
import { accepted, type Checked, type Range } from '../../../../availability/issue.ts';
import { readDuration } from '../../../../availability/notation/duration.ts';
import { hoursOf } from '../../../../availability/notation/time-unit.ts';
import type { Lang } from '../../../../i18n/language.ts';

/** The periods that have a field, with the unit of a number that is typed without one. */
export const DOWNTIME_UNITS = { year: 'h', month: 'min' } as const;
export type DowntimePeriod = keyof typeof DOWNTIME_UNITS;

/** An availability cannot hold a much shorter downtime. */
const SHORTEST_HOURS = hoursOf({ value: 0.001, unit: 's' });

export function downtimeRange(period: DowntimePeriod, year: YearLength): Range {
  return { minimum: SHORTEST_HOURS, maximumExclusive: periodHours(period, year) };
}

export function readDowntime(
  text: string,
  lang: Lang,
  period: DowntimePeriod,
  year: YearLength,
): Checked<number> {
  const read = readDuration(text, lang, DOWNTIME_UNITS[period], downtimeRange(period, year));
  if (!read.ok) return read;
  const availability = 1 - unavailabilityFromDowntime(hoursOf(read.value), period, year);
  return accepted(Number(availability.toPrecision(15)));
}
