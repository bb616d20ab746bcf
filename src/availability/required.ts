/** Computes the MTBF or MTTR that an availability goal requires. */
import { complement, product, quantity, quotient } from './expression.ts';
import type { MtbfConvention } from './repair.ts';
import { type CalculationStep, fromAvailability } from './step.ts';

export interface RequiredMeanTime {
  readonly hours: number;
  readonly steps: readonly CalculationStep[];
}

/**
 * Returns the MTBF in hours that reaches `goal` with the given MTTR. Uptime convention: MTTF = MTTR · A / (1 − A).
 * Cycle convention: MTBF = MTTR / (1 − A).
 */
export function requiredMtbf(convention: MtbfConvention, goal: number, mttrHours: number): RequiredMeanTime {
  const { unavailability } = fromAvailability(goal);
  const a = quantity('A', goal);
  const mttr = quantity('MTTR', mttrHours, 'hours');
  const uptime = convention === 'uptime';
  const hours = uptime ? (mttrHours * goal) / unavailability : mttrHours / unavailability;
  const step: CalculationStep = {
    formula: uptime ? 'required-mttf' : 'required-mtbf-cycle',
    symbol: uptime ? 'MTTF' : 'MTBF',
    expression: quotient(uptime ? product(mttr, a) : mttr, complement(a)),
    value: hours,
    unit: 'hours',
  };
  return { hours, steps: [step] };
}

/**
 * Returns the MTTR in hours that reaches `goal` with the given MTBF. Uptime convention: MTTR = MTTF · (1 − A) / A.
 * Cycle convention: MTTR = MTBF · (1 − A).
 */
export function requiredMttr(convention: MtbfConvention, goal: number, mtbfHours: number): RequiredMeanTime {
  const { unavailability } = fromAvailability(goal);
  const a = quantity('A', goal);
  const uptime = convention === 'uptime';
  const mtbf = quantity(uptime ? 'MTTF' : 'MTBF', mtbfHours, 'hours');
  const down = product(mtbf, complement(a));
  const hours = uptime ? (mtbfHours * unavailability) / goal : mtbfHours * unavailability;
  const step: CalculationStep = {
    formula: uptime ? 'required-mttr-uptime' : 'required-mttr-cycle',
    symbol: 'MTTR',
    expression: uptime ? quotient(down, a) : down,
    value: hours,
    unit: 'hours',
  };
  return { hours, steps: [step] };
}
