/** Reads a typed downtime, and converts it to the availability that it amounts to. */
import type { Period } from '#availability/downtime.ts';
import { accepted, type Checked, type Range } from '#availability/issue.ts';
import { readDuration } from '#availability/notation/duration.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { roundFloatNoise } from '#availability/notation/units.ts';
import { type CalculatorSettings, countedHours } from '#course/models/calculator/model.ts';
import type { Lang } from '../../../authoring.ts';

/** The unit of a number that is typed without one. */
export const DOWNTIME_UNITS = { year: 'h', quarter: 'h', month: 'min', week: 'min', day: 'min' } as const;

export interface EnteredDowntime {
  readonly hours: number;
  readonly period: Period;
}

/** An availability cannot hold a much shorter downtime. */
const SHORTEST_HOURS = hoursOf({ value: 0.001, unit: 's' });

export function downtimeRange(period: Period, settings: CalculatorSettings): Range {
  return { minimum: SHORTEST_HOURS, maximumExclusive: countedHours(period, settings) };
}

export function availabilityWith({ hours, period }: EnteredDowntime, settings: CalculatorSettings): number {
  return roundFloatNoise(1 - Math.min(1, hours / countedHours(period, settings)));
}

export function readDowntime(
  text: string,
  lang: Lang,
  period: Period,
  settings: CalculatorSettings,
): Checked<number> {
  const read = readDuration(text, lang, DOWNTIME_UNITS[period], downtimeRange(period, settings));
  return read.ok ? accepted(availabilityWith({ hours: hoursOf(read.value), period }, settings)) : read;
}
