/** The model of the availability calculator. */
import { CLUSTER_CLASS, type SlideClass, slideClassOf } from '#availability/classes.ts';
import { type Period, periodHours, type ServiceHours, type YearLength } from '#availability/downtime.ts';
import type { FieldIssue, Range } from '#availability/issue.ts';
import { type Duration, hoursOf } from '#availability/notation/time-unit.ts';
import { availabilityFromRepair, type MtbfConvention, validateRepair } from '#availability/repair.ts';
import { type AvailabilityValue, fromAvailability } from '#availability/step.ts';

/** The quantity that is computed from the other two. */
export type Sought = 'availability' | 'mttr' | 'mtbf';
/** In the order in which they give way when the calculated quantity is entered. */
export const soughtKinds = ['availability', 'mttr', 'mtbf'] as const satisfies readonly Sought[];
export const conventions = ['uptime', 'cycle'] as const satisfies readonly MtbfConvention[];
export const yearLengths = ['common', 'mean', 'leap'] as const satisfies readonly YearLength[];
export const monthLengths = [28, 29, 30, 31] as const;

export interface CalculatorSettings {
  readonly sought: Sought;
  readonly convention: MtbfConvention;
  readonly mtbf: Duration;
  readonly mttr: Duration;
  /** The target availability, used when MTBF or MTTR is computed. */
  readonly goal: number;
  readonly year: YearLength;
  /** The days of a calendar month. Without them, a month is a twelfth of the year. */
  readonly month?: (typeof monthLengths)[number] | undefined;
  /**
   * Only downtime within these hours counts. MTBF and MTTR stay clock time: failures are spread evenly over the week,
   * so the availability is the same in any part of it.
   */
  readonly service?: ServiceHours | undefined;
  /** The number of devices and the period for the probability of a failure. Without them, one device and a year. */
  readonly devices?: number | undefined;
  readonly period?: Duration | undefined;
}

export type CalculatorView =
  { readonly kind: 'impossible'; readonly issues: readonly FieldIssue[] } | CalculatorResult;

export interface CalculatorResult {
  readonly kind: 'result';
  readonly value: AvailabilityValue;
  /** The class of an entered goal, or the one that MTBF and MTTR reach. The latter is at most `CLUSTER_CLASS`. */
  readonly slideClass: SlideClass | undefined;
  /** The downtime per year. */
  readonly annualHours: number;
  /**
   * The availability that the same MTBF and MTTR give under the other MTBF convention. Undefined if they are invalid
   * there, or if a time is being computed.
   */
  readonly otherConvention: AvailabilityValue | undefined;
}

/** The allowed range of MTBF and MTTR, in hours. */
export const timeRange: Range = { minimumExclusive: 0, maximum: 1e9 };
/** More than the disks of any data centre. */
export const MAX_DEVICES = 1e7;
export const goalRange: Range = { minimumExclusive: 0, maximumExclusive: 1 };

/** The hours of a period that count. The weekdays of a calendar month are unknown, so each has a seventh of a week's. */
export function countedHours(period: Period, { year, month, service }: CalculatorSettings): number {
  if (period === 'month' && month) return (periodHours('week', year, service) * month) / 7;
  return periodHours(period, year, service);
}

/** Computes availability and downtime. Each setting must be within its range, but two may still contradict each other. */
export function calculate(settings: CalculatorSettings): CalculatorView {
  const { sought, convention, goal } = settings;
  if (sought !== 'availability') return result(settings, fromAvailability(goal));
  const mtbfHours = hoursOf(settings.mtbf);
  const mttrHours = hoursOf(settings.mttr);
  const issues = validateRepair({ convention, mtbfHours, mttrHours });
  if (issues.length > 0) return { kind: 'impossible', issues };
  const computed = availabilityFromRepair({ convention, mtbfHours, mttrHours });
  const other = { convention: convention === 'uptime' ? 'cycle' : 'uptime', mtbfHours, mttrHours } as const;
  const otherConvention = validateRepair(other).length === 0 ? availabilityFromRepair(other) : undefined;
  return { ...result(settings, computed), otherConvention };
}

function result(
  settings: CalculatorSettings,
  { availability, unavailability }: AvailabilityValue,
): CalculatorResult {
  const isAboveCluster = settings.sought === 'availability' && availability > CLUSTER_CLASS.availability;
  return {
    kind: 'result',
    value: { availability, unavailability },
    slideClass: isAboveCluster ? CLUSTER_CLASS : slideClassOf(unavailability),
    annualHours: unavailability * countedHours('year', settings),
    otherConvention: undefined,
  };
}

/** Multiplies a duration without changing its unit, for the double and halve buttons. */
export function scaleDuration({ value, unit }: Duration, factor: number): Duration {
  return { value: Number((value * factor).toPrecision(12)), unit };
}
