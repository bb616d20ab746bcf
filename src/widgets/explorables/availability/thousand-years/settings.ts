/**
 * Parameters of the thousand-year simulation: fixed values from the course's examples, and three that the reader can
 * change.
 */
import type { FailureRates } from '#course/three-architectures/random-faults.ts';
import { linkCodec, oneOf } from '../../../authoring.ts';

/** The choices for the percentage of node failures that are common-cause failures, which hit all nodes at once. */
export const commonShares = ['0', '5', '10'] as const;
/** Whether the witness (the QDevice host) is monitored, or a failure there goes unnoticed for three months. */
export const witnessMonitoringModes = ['watched', 'unwatched'] as const;

/** The choices for the number of simulated years. */
export const yearCounts = ['50', '200', '1000'] as const;

export interface YearsSettings {
  readonly years: (typeof yearCounts)[number];
  readonly common: (typeof commonShares)[number];
  readonly witness: (typeof witnessMonitoringModes)[number];
}

const UNNOTICED_HOURS = { watched: 0, unwatched: 90 * 24 } as const;
/** The mean time to failure and the repair time of the example server in lesson 2.1. */
export const server = { mttfHours: 26_280, repairHours: 8 } as const;

/** The request sent to the worker. */
export interface YearsRequest {
  readonly rates: FailureRates;
  readonly years: number;
  /** Seed of the random failures. */
  readonly seed: number;
}

export function requestOf({ years, common, witness }: YearsSettings, seed: number): YearsRequest {
  const unnoticedHours = UNNOTICED_HOURS[witness];
  return {
    rates: { ...server, commonShare: Number(common) / 100, unnoticedHours },
    years: Number(years),
    seed,
  };
}

export function yearsCodec(id: string) {
  const initial: YearsSettings = { years: '1000', common: '5', witness: 'watched' };
  const codec = linkCodec(id, initial, {
    years: oneOf(yearCounts),
    common: oneOf(commonShares),
    witness: oneOf(witnessMonitoringModes),
  });
  return { ...codec, opening: initial };
}
