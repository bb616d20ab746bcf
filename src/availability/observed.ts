/** Mean times and availability from a recorded time line. */
import { type AvailabilityValue, fromUnavailability } from './step.ts';

/** One outage, in hours since the start of the record. */
export interface Outage {
  readonly startHours: number;
  readonly lengthHours: number;
}

export interface ObservedResult extends AvailabilityValue {
  readonly failures: number;
  readonly uptimeHours: number;
  readonly downtimeHours: number;
  /** The mean time to failure. Like the two means below, it is undefined if there was no failure. */
  readonly mttfHours: number | undefined;
  readonly mttrHours: number | undefined;
  readonly cycleHours: number | undefined;
}

/**
 * Clips outages to the recorded period, sorts them and merges those that overlap or touch. Drops lengths of 0 or
 * less.
 */
export function normaliseOutages(outages: readonly Outage[], recordHours: number): readonly Outage[] {
  const inside = outages
    .map(({ startHours, lengthHours }) => ({
      from: Math.max(0, startHours),
      to: Math.min(recordHours, startHours + lengthHours),
    }))
    .filter(({ from, to }) => to > from)
    .toSorted((a, b) => a.from - b.from);
  const joined: { from: number; to: number }[] = [];
  for (const outage of inside) {
    const last = joined.at(-1);
    if (last && outage.from <= last.to) last.to = Math.max(last.to, outage.to);
    else joined.push({ ...outage });
  }
  return joined.map(({ from, to }) => ({ startHours: from, lengthHours: to - from }));
}

/**
 * Computes availability and mean times from n outages in a recorded period T: A = uptime / T, MTTF = uptime / n, MTTR
 * = downtime / n, MTBF (cycle) = T / n. The period counts as n whole cycles, so that both MTBF conventions of
 * `repair.ts` give the same A.
 */
export function observedAvailability(outages: readonly Outage[], recordHours: number): ObservedResult {
  const normal = normaliseOutages(outages, recordHours);
  const failures = normal.length;
  const downtimeHours = normal.reduce((total, { lengthHours }) => total + lengthHours, 0);
  const uptimeHours = recordHours - downtimeHours;
  const value = fromUnavailability(downtimeHours / recordHours);
  const base = { ...value, failures, uptimeHours, downtimeHours };
  if (failures === 0) return { ...base, mttfHours: undefined, mttrHours: undefined, cycleHours: undefined };
  const mttfHours = uptimeHours / failures;
  const mttrHours = downtimeHours / failures;
  return { ...base, mttfHours, mttrHours, cycleHours: recordHours / failures };
}
