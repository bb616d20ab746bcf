import type { Expression, QuantityUnit } from './expression.ts';

/** Identifies a formula of the model. Each is documented, with its source, at the function that uses it. */
type FormulaId =
  | 'availability-uptime'
  | 'availability-cycle'
  | 'mttf-from-cycle'
  | 'required-mttf'
  | 'required-mtbf-cycle'
  | 'required-mttr-uptime'
  | 'required-mttr-cycle'
  | 'downtime'
  | 'series'
  | 'parallel'
  | 'k-of-n'
  | 'k-of-n-mixed'
  | 'common-cause'
  | 'common-cause-k-of-n';

/** One line of a calculation: the formula, its values and the result. */
export interface CalculationStep {
  readonly formula: FormulaId;
  /** Name of the result: a symbol (`A`, `MTTF`) or the id of a diagram node. */
  readonly symbol: string;
  readonly expression: Expression;
  readonly value: number;
  readonly unit: QuantityUnit;
}

/** An availability and its complement. Both are stored because computing 1 − A loses significant digits. */
export interface AvailabilityValue {
  readonly availability: number;
  readonly unavailability: number;
}

/** An availability with the steps of its calculation. */
export interface AvailabilityResult extends AvailabilityValue {
  readonly steps: readonly CalculationStep[];
}

/** Builds an `AvailabilityValue` from the unavailability. */
export function fromUnavailability(unavailability: number): AvailabilityValue {
  return { availability: 1 - unavailability, unavailability };
}

/**
 * Builds an `AvailabilityValue` from the availability. Decimals beyond the fifteenth are floating-point noise and are
 * rounded off.
 */
export function fromAvailability(availability: number): AvailabilityValue {
  return { availability, unavailability: Number((1 - availability).toFixed(15)) };
}
