/** Availability classes: those on slide 6 of the talk on which the course is based, and the number of nines. */
import { downtimeIn } from './downtime.ts';
import { fromAvailability } from './step.ts';

type SlideClassId = 'simple' | 'raised' | 'cluster' | 'high';

/**
 * A row of the slide, with its printed downtime and the value computed as (1 − A) · 8,760 h. `verdict` states how the
 * printed value relates to the computed one.
 */
export interface SlideClass {
  readonly id: SlideClassId;
  readonly availability: number;
  /** The downtime printed on slide 6, in hours per year. */
  readonly slideHoursPerYear: number;
  readonly computedHoursPerYear: number;
  readonly verdict: 'exact' | 'rounded' | 'differs' | 'truncated';
}

function row(
  id: SlideClassId,
  availability: number,
  slideHoursPerYear: number,
  verdict: SlideClass['verdict'],
): SlideClass {
  const { unavailability } = fromAvailability(availability);
  const computedHoursPerYear = downtimeIn('year', unavailability).downtimeHours;
  return { id, availability, slideHoursPerYear, computedHoursPerYear, verdict };
}

/**
 * The highest class that a cluster which restarts its guests can promise. Two failovers in one year exceed the budget
 * of the next, however good the long-term average is.
 */
export const CLUSTER_CLASS: SlideClass = row('cluster', 0.9999, 0.53, 'differs');

/** The four rows of slide 6, lowest first. The labels are the slide's, not a standard's. */
export const slideClasses: readonly SlideClass[] = [
  row('simple', 0.995, 43.8, 'exact'),
  row('raised', 0.999, 8.8, 'rounded'),
  CLUSTER_CLASS,
  row('high', 0.99999, 0.08, 'truncated'),
];

/** Floating-point tolerance, so that 1 − 0.999 still counts as three nines. */
const roundingSlack = 1e-9;

/** The highest class of the slide that an unavailability reaches, or undefined below 99.5 %. */
export function slideClassOf(unavailability: number): SlideClass | undefined {
  return slideClasses.findLast(
    (row) => unavailability <= fromAvailability(row.availability).unavailability * (1 + roundingSlack),
  );
}

/**
 * Class of nines (Gray and Siewiorek 1991): floor(log10(1 / (1 − A))); 99.99 % is class 4.
 * Infinity for an unavailability of 0.
 */
export function ninesOf(unavailability: number): number {
  return unavailability <= 0 ? Number.POSITIVE_INFINITY : Math.floor(fractionalNines(unavailability));
}

/** Like `ninesOf`, but not rounded down, for drawing scales. 99.95 % is about 3.3. */
export function fractionalNines(unavailability: number): number {
  return Math.max(0, -Math.log10(unavailability) + roundingSlack);
}
