/** The model of the outage timeline: a recorded period, its outages, the mean times and both MTBF conventions. */
import type { Range } from '#availability/issue.ts';
import { type Duration, durationIn, hoursOf } from '#availability/notation/time-unit.ts';
import {
  normaliseOutages,
  type ObservedResult,
  type Outage,
  observedAvailability,
} from '#availability/observed.ts';
import {
  availabilityFromRepair,
  type MtbfConvention,
  type RepairResult,
  validateRepair,
} from '#availability/repair.ts';

/** An outage as entered in its two form fields. */
export interface DrawnOutage {
  readonly start: Duration;
  readonly length: Duration;
}

export interface TimelineSettings {
  readonly record: Duration;
  readonly outages: readonly DrawnOutage[];
  /** The convention in which the MTBF is stated. */
  readonly convention: MtbfConvention;
}

export interface TimelineView {
  readonly recordHours: number;
  /** The outages, merged and clipped to the recorded period. */
  readonly outages: readonly Outage[];
  readonly observed: ObservedResult;
  /** The results under both MTBF conventions. Undefined if there is no outage. */
  readonly readings: Readings | undefined;
}

/** The MTBF stated in one convention, and the results of interpreting it in the same and in the other. */
export interface Readings {
  readonly statedMtbfHours: number;
  readonly asMeant: RepairResult;
  /**
   * The result of interpreting the MTBF in the wrong convention. Undefined if that is impossible because the repair
   * takes longer than the MTBF.
   */
  readonly misread: RepairResult | undefined;
}

export const maximumOutages = 12;
export const recordRange: Range = { minimumExclusive: 0, maximum: 876_000 };
export const startRange: Range = { minimum: 0, maximum: 876_000 };
export const lengthRange: Range = { minimumExclusive: 0, maximum: 876_000 };

export function evaluateTimeline({ record, outages, convention }: TimelineSettings): TimelineView {
  const recordHours = hoursOf(record);
  const drawn = outages.map(({ start, length }) => ({
    startHours: hoursOf(start),
    lengthHours: hoursOf(length),
  }));
  const observed = observedAvailability(drawn, recordHours);
  return {
    recordHours,
    outages: normaliseOutages(drawn, recordHours),
    observed,
    readings: readingsOf(observed, convention),
  };
}

function readingsOf(observed: ObservedResult, convention: MtbfConvention): Readings | undefined {
  const { mttfHours, mttrHours, cycleHours } = observed;
  if (!mttfHours || !mttrHours || !cycleHours) return undefined;
  const stated = convention === 'uptime' ? mttfHours : cycleHours;
  const read = (as: MtbfConvention) => ({ convention: as, mtbfHours: stated, mttrHours });
  const other = read(convention === 'uptime' ? 'cycle' : 'uptime');
  return {
    statedMtbfHours: stated,
    asMeant: availabilityFromRepair(read(convention)),
    misread: validateRepair(other).length === 0 ? availabilityFromRepair(other) : undefined,
  };
}

/** The grid to which the pointer snaps: about 200 steps of 1, 2 or 5 times a power of ten hours. */
export function snapHours(recordHours: number): number {
  const rough = recordHours / 200;
  const magnitude = 10 ** Math.floor(Math.log10(rough));
  const factor = [1, 2, 5].find((step) => step * magnitude >= rough) ?? 10;
  return Number((factor * magnitude).toPrecision(1));
}

/** Converts hours to the unit of the given duration, rounded to six digits for a form field. */
export function toFieldDuration(hours: number, { unit }: Duration): Duration {
  return { value: Number(durationIn(unit, hours).value.toPrecision(6)), unit };
}
