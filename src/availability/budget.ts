/** Downtime budgets: how many interruptions fit, and how failovers and maintenance add to unavailability. */
import { yearHours } from './downtime.ts';
import { type Expression, number, product, quantity, quotient, sum } from './expression.ts';
import {
  type AvailabilityResult,
  type CalculationStep,
  fromAvailability,
  fromUnavailability,
} from './step.ts';

/** Counts the whole interruptions of `lengthHours` that fit into a year's downtime at the availability `goal`. */
export function interruptionsInBudget(goal: number, lengthHours: number): { readonly count: number } {
  const ratio = (fromAvailability(goal).unavailability * yearHours.common) / lengthHours;
  return { count: Math.floor(ratio * (1 + 1e-12)) };
}

/** Regular interruptions: how often per year and how long each. */
export interface Interruptions {
  readonly symbol: string;
  readonly perYear: number;
  readonly lengthHours: number;
}

/**
 * Adds regular interruptions, such as failovers and planned downtime, to the unavailability from failures: U_total ≈
 * U + Σ f·t / 8,760 h, capped at 1.
 */
export function withInterruptions(
  unavailability: number,
  interruptions: readonly Interruptions[],
): AvailabilityResult {
  const parts: Expression[] = interruptions.map(({ symbol, perYear, lengthHours }) =>
    quotient(
      product(quantity(`f ${symbol}`, perYear, 'perYear'), quantity(`t ${symbol}`, lengthHours, 'hours')),
      quantity('T', yearHours.common, 'hours'),
    ),
  );
  const added = interruptions.reduce((total, { perYear, lengthHours }) => total + perYear * lengthHours, 0);
  const isAllDown = unavailability + added / yearHours.common > 1;
  const total = sum(quantity('U', unavailability), ...parts);
  const value = isAllDown ? 1 : unavailability + added / yearHours.common;
  const step: CalculationStep = {
    formula: 'unavailability-sum',
    symbol: 'U',
    expression: isAllDown ? { kind: 'minimum', of: [number(1), total] } : total,
    value,
    unit: 'ratio',
  };
  return { ...fromUnavailability(value), steps: [step] };
}

/**
 * Probability that a unit with `mttfHours` fails within `hours`, e.g. the second node during the repair of the
 * first: 1 − e^(−t/MTTF).
 */
export function failureWithin(hours: number, mttfHours: number): { readonly probability: number } {
  return { probability: -Math.expm1(-hours / mttfHours) };
}
