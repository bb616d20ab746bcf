/**
 * Statistics of each architecture's simulated annual downtime, and two values to compare them with: the result of a
 * formula, and the claim on a slide of the talk on which the course is based.
 */
import { slideClasses } from '#availability/classes.ts';
import { redundantUnavailability } from '#availability/combine.ts';
import { yearHours } from '#availability/downtime.ts';
import { availabilityFromRepair } from '#availability/repair.ts';
import { type Architecture, architectures } from '#course/three-architectures/architectures.ts';
import { server, type YearsSettings } from './settings.ts';

/** A batch of simulated years for one architecture, as sent by the worker. */
export interface YearsPart {
  readonly architecture: Architecture;
  /** Downtime of each year in hours. */
  readonly downtimes: readonly number[];
}

/** Per architecture: the number of nodes, how many must work, and the availability class claimed on the slide. */
const claims = {
  'single-node': { nodes: 1, required: 1, slide: 'simple' },
  'dual-node': { nodes: 2, required: 1, slide: 'cluster' },
  ceph: { nodes: 3, required: 2, slide: 'high' },
} as const;

/** The slide's availability classes that apply to the three architectures, strictest first. */
const limits = slideClasses.filter(({ id }) => id !== 'raised').toReversed();

/** Histogram bins for annual downtime in hours: none, up to the limit of each class, and above all limits. */
export const bins = [
  { id: 'none', upToHours: 0 },
  ...limits.map(({ id, computedHoursPerYear: upToHours }) => ({ id, upToHours })),
  { id: 'more', upToHours: Number.POSITIVE_INFINITY },
] as const;

export interface Expectation {
  readonly architecture: Architecture;
  /** The maximum unavailability of the class that the slide claims for this architecture. */
  readonly slide: number;
  /** Unavailability by the β-factor formula. It covers only the servers, not failover time or quorum. */
  readonly formula: number;
}

/** Returns the expected unavailability of each architecture, which needs no simulation. */
export function expectations({ common }: YearsSettings): readonly Expectation[] {
  const { mttfHours: mtbfHours, repairHours: mttrHours } = server;
  const { unavailability } = availabilityFromRepair({ convention: 'uptime', mtbfHours, mttrHours });
  return architectures.map((architecture) => {
    const { nodes, required, slide } = claims[architecture];
    const units = Array.from({ length: nodes }, () => unavailability);
    return {
      architecture,
      slide: 1 - (slideClasses.find(({ id }) => id === slide)?.availability ?? 1),
      formula: redundantUnavailability(units, required, Number(common) / 100),
    };
  });
}

export interface DowntimeStatistics {
  readonly years: number;
  readonly meanHours: number;
  /** Half-width of the 95 % confidence interval of the mean. */
  readonly marginHours: number;
  /** The number of years that fall into each of the `bins`. */
  readonly counts: readonly number[];
}

/** Summarises the annual downtimes of one architecture; undefined while there are none. */
export function summarise(downtimes: readonly number[]): DowntimeStatistics | undefined {
  const years = downtimes.length;
  if (years === 0) return undefined;
  const meanHours = downtimes.reduce((sum, hours) => sum + hours, 0) / years;
  const variance = downtimes.reduce((sum, hours) => sum + (hours - meanHours) ** 2, 0) / years;
  const counts = bins.map(
    ({ upToHours }, at) =>
      downtimes.filter((hours) => hours <= upToHours && hours > (bins[at - 1]?.upToHours ?? -1)).length,
  );
  return { years, meanHours, marginHours: 1.96 * Math.sqrt(variance / years), counts };
}

/** Converts annual downtime to unavailability. `hoursOf` is the inverse. */
export const unavailabilityOf = (hoursPerYear: number): number => hoursPerYear / yearHours.common;
export const hoursOf = (unavailability: number): number => unavailability * yearHours.common;
