/** Converts between availability and downtime per period: D = (1 − A) · period. */
import { complement, product, quantity } from './expression.ts';
import type { CalculationStep } from './step.ts';

/**
 * The hours in a year of 365 days (`common`), a Julian mean year of 365.25 days (`mean`) and a leap year. The course
 * uses `common`, because the table in the talk on which it is based fits 8,760 h.
 */
export const yearHours = { common: 8_760, mean: 8_766, leap: 8_784 } as const;
export type YearLength = keyof typeof yearHours;

export type Period = 'year' | 'quarter' | 'month' | 'week' | 'day';

/** The part of the week for which an availability is promised. */
export interface ServiceHours {
  /** As it was typed. */
  readonly text: string;
  readonly weekHours: number;
  /** The number of days a week with service. */
  readonly days: number;
}

const PERIODS_PER_YEAR = { year: 1, quarter: 4, month: 12 } as const;

/**
 * The hours of service in a period, by default all. A month is a twelfth of the year (730 h of 8,760 h), and a day is
 * an average day with service.
 */
export function periodHours(period: Period, year: YearLength = 'common', service?: ServiceHours): number {
  const { weekHours = 168, days = 7 } = service ?? {};
  if (period === 'week') return weekHours;
  if (period === 'day') return weekHours / days;
  return (yearHours[year] / PERIODS_PER_YEAR[period]) * (weekHours / 168);
}

export interface Downtime {
  readonly period: Period;
  readonly periodHours: number;
  readonly downtimeHours: number;
  readonly step: CalculationStep;
}

/** Downtime in one period, in hours. */
export function downtimeIn(period: Period, unavailability: number, year: YearLength = 'common'): Downtime {
  const hours = periodHours(period, year);
  const downtimeHours = unavailability * hours;
  const step: CalculationStep = {
    formula: 'downtime',
    symbol: 'D',
    expression: product(complement(quantity('A', 1 - unavailability)), quantity('T', hours, 'hours')),
    value: downtimeHours,
    unit: 'hours',
  };
  return { period, periodHours: hours, downtimeHours, step };
}

/** The unavailability that a downtime in a period amounts to; 1 at most. */
export function unavailabilityFromDowntime(
  downtimeHours: number,
  period: Period,
  year: YearLength = 'common',
): number {
  return Math.min(1, downtimeHours / periodHours(period, year));
}
