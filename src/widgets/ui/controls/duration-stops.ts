/** The round durations that a slider stops at, each in the unit that people use for it. */
import { type Duration, hoursOf, type TimeUnit } from '../../../availability/notation/time-unit.ts';

const inUnit = (unit: TimeUnit, values: readonly number[]): Duration[] =>
  values.map((value) => ({ value, unit }));

const STOPS: readonly Duration[] = [
  ...inUnit('s', [1, 2, 3, 5, 10, 15, 20, 30, 45]),
  ...inUnit('min', [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 45]),
  ...inUnit('h', [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 16, 20, 24, 36, 48]),
  ...inUnit('d', [3, 4, 5, 7, 10, 14, 21, 30, 45]),
  ...inUnit('mo', [2, 3, 4, 5, 6, 8, 10]),
  ...inUnit('a', [1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50, 75, 100]),
];

export function stopsBetween(minimumHours: number, maximumHours: number): readonly Duration[] {
  return STOPS.filter((stop) => hoursOf(stop) >= minimumHours && hoursOf(stop) <= maximumHours);
}

/** The index of the stop that is closest to a duration. */
export function nearestStop(stops: readonly Duration[], duration: Duration): number {
  const distances = stops.map((stop) => Math.abs(hoursOf(stop) - hoursOf(duration)));
  return distances.indexOf(Math.min(...distances));
}
