/** The yearly downtimes of each architecture beside the formula and the slide. */
import { slideClasses } from '../../../../availability/classes.ts';
import { redundantUnavailability } from '../../../../availability/combine.ts';
import { yearHours } from '../../../../availability/downtime.ts';
import { availabilityFromRepair } from '../../../../availability/repair.ts';
import { type Architecture, architectures } from '../../../../course/worlds/architectures.ts';
import { server, type YearsSettings } from './settings.ts';

/** A few years of one architecture, as they come from the worker. */
export interface YearsPart {
  readonly architecture: Architecture;
  /** Downtime of each year in hours. */
  readonly downtimes: readonly number[];
}

/** Nodes, how many of them must work, and what the slide promises for such a cluster. */
const claims = {
  'single-node': { nodes: 1, required: 1, slide: 'simple' },
  'dual-node': { nodes: 2, required: 1, slide: 'cluster' },
  ceph: { nodes: 3, required: 2, slide: 'high' },
} as const;

/** The slide's classes that the three are measured by, the strictest first. */
const limits = slideClasses.filter(({ id }) => id !== 'raised').toReversed();

/** Years by their downtime: none, up to what each of the slide's classes leaves, and more than all of them. Hours. */
export const bins = [
  { id: 'none', upToHours: 0 },
  ...limits.map(({ id, computedHoursPerYear: upToHours }) => ({ id, upToHours })),
  { id: 'more', upToHours: Number.POSITIVE_INFINITY },
] as const;

export interface Expectation {
  readonly architecture: Architecture;
  /** Unavailability that the slide allows. */
  readonly slide: number;
  /** By the β-factor formula, for servers alone: neither failovers nor votes are in it. */
  readonly formula: number;
}

/** What there is without simulating anything. */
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

export interface Simulated {
  readonly years: number;
  readonly meanHours: number;
  /** Half the width of the band that holds the true mean with 95 %. */
  readonly marginHours: number;
  /** Years in each of `bins`. */
  readonly counts: readonly number[];
}

/** The yearly downtimes of one architecture; undefined while there are none. */
export function summarise(downtimes: readonly number[]): Simulated | undefined {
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

/** Share of a year, and back. */
export const unavailabilityOf = (hoursPerYear: number): number => hoursPerYear / yearHours.common;
export const hoursOf = (unavailability: number): number => unavailability * yearHours.common;
