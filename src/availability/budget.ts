/** Downtime budgets: how many interruptions fit. */
import { yearHours } from './downtime.ts';
import { fromAvailability } from './step.ts';

/** Counts the whole interruptions of `lengthHours` that fit into a year's downtime at the availability `goal`. */
export function interruptionsInBudget(goal: number, lengthHours: number): { readonly count: number } {
  const ratio = (fromAvailability(goal).unavailability * yearHours.common) / lengthHours;
  return { count: Math.floor(ratio * (1 + 1e-12)) };
}
