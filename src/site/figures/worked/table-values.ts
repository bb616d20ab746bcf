/** Lesson 2.2: the availability table from the talk's slide, with other periods. */
import { slideClasses } from '#availability/classes.ts';
import { downtimeIn, unavailabilityFromDowntime } from '#availability/downtime.ts';
import { fromAvailability } from '#availability/step.ts';
import { hours, minutes, percent, type WorkedValue } from './worked-value.ts';

/** An example availability between two classes of the table. */
const GAP = 0.9995;

function yearly(availability: number): number {
  return downtimeIn('year', fromAvailability(availability).unavailability).downtimeHours;
}

function monthly(availability: number): number {
  return downtimeIn('month', fromAvailability(availability).unavailability).downtimeHours;
}

/** The decimals needed for each computed value to be distinguishable from the slide's. */
const DECIMALS = { simple: 1, raised: 2, cluster: 3, high: 4 } as const;
const SLIDE_DECIMALS = { simple: 1, raised: 1, cluster: 2, high: 2 } as const;

/** The slide's figure (`<row>.slide`) and the computed one (`<row>.year`), in hours per year. */
const rows: Record<string, WorkedValue> = Object.fromEntries(
  slideClasses.flatMap(({ id, slideHoursPerYear, computedHoursPerYear }) => [
    [`${id}.slide`, hours(slideHoursPerYear, SLIDE_DECIMALS[id])],
    [`${id}.year`, hours(computedHoursPerYear, DECIMALS[id])],
  ]),
);

const SLIDE_CLUSTER_HOURS = slideClasses.find(({ id }) => id === 'cluster')?.slideHoursPerYear ?? 0;

export const tableValues = {
  ...rows,
  'cluster.year-minutes': minutes(yearly(0.9999), 2),
  'cluster.slide-minutes': minutes(SLIDE_CLUSTER_HOURS, 1),
  'cluster.slide-a': percent(1 - unavailabilityFromDowntime(SLIDE_CLUSTER_HOURS, 'year'), 5),
  'raised.month': minutes(monthly(0.999), 1),
  'cluster.year-short': hours(yearly(0.9999), 2),
  'cluster.year-minutes-short': minutes(yearly(0.9999), 1),
  'high.year-minutes-short': minutes(yearly(0.99999), 2),
  'high.year-rounded': hours(yearly(0.99999), 2),
  'gap.year': hours(yearly(GAP), 2),
};
