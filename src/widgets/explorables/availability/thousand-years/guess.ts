/**
 * Computes the answer to the failure simulation's prediction question: in what share of the simulated years does the
 * two-node cluster have no outage?
 */
import type { DowntimeStatistics } from './model.ts';

const SHARES = { third: 1 / 3, most: 0.7, all: 1 } as const;
export const ANSWERS = ['third', 'most', 'all'] as const;

/**
 * Returns the answer option nearest to the simulated share of years without an outage. Undefined without a
 * simulation.
 */
export function outageFreeYearsAnswer(simulated: DowntimeStatistics | undefined) {
  if (!simulated) return undefined;
  const distance = (answer: (typeof ANSWERS)[number]) =>
    Math.abs(SHARES[answer] - (simulated.counts[0] ?? 0) / simulated.years);
  return ANSWERS.toSorted((a, b) => distance(a) - distance(b))[0];
}
