/** Confidence intervals for an MTTF estimated from few failures. */
import { chiSquareQuantile } from './chi-square.ts';

/** `failures` seen in `observedHours` of operation (device-hours of all units together). */
export interface Observation {
  readonly failures: number;
  readonly observedHours: number;
}

export interface MttfConfidence {
  /** The estimated MTTF: observed time divided by failures (T / n). Undefined if no failure was observed. */
  readonly estimateHours: number | undefined;
  readonly lowerHours: number;
  /** The upper bound of the MTTF. Infinity if no failure was observed. */
  readonly upperHours: number;
}

/**
 * Computes the two-sided confidence interval of the MTTF in hours, assuming a constant failure rate and a
 * time-terminated observation: [2T/χ²(1−α/2; 2n+2), 2T/χ²(α/2; 2n)], α = 1 − level.
 */
export function mttfConfidence({ failures, observedHours }: Observation, level = 0.95): MttfConfidence {
  const alpha = 1 - level;
  const bound = (probability: number, halfDegrees: number) =>
    (2 * observedHours) / chiSquareQuantile(probability, halfDegrees);
  const lowerHours = bound(1 - alpha / 2, failures + 1);
  if (failures === 0) return { estimateHours: undefined, lowerHours, upperHours: Number.POSITIVE_INFINITY };
  return { estimateHours: observedHours / failures, lowerHours, upperHours: bound(alpha / 2, failures) };
}
