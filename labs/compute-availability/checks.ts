import {
  availabilityFromRepair,
  downtimeIn,
  type ExerciseCode,
  exact,
  formatNumber,
  requiredMttr,
  yearHours,
} from '../../src/authoring.ts';

const MTTF_HOURS = 2 * yearHours.common;
const MTTR_HOURS = 12;
const GOAL = 0.9999;

const repaired = (mtbfHours: number, mttrHours: number) =>
  availabilityFromRepair({ convention: 'uptime', mtbfHours, mttrHours });

const yearly = (unavailability: number): number => downtimeIn('year', unavailability).downtimeHours;

const now = repaired(MTTF_HOURS, MTTR_HOURS);

export const values: ExerciseCode['values'] = (lang) => ({
  mttf: formatNumber(MTTF_HOURS, lang),
  mttr: MTTR_HOURS,
  cycle: formatNumber(MTTF_HOURS + MTTR_HOURS, lang, exact),
  year: formatNumber(yearHours.common, lang),
});

export const results: ExerciseCode['results'] = {
  availability: () => ({
    value: now.availability * 100,
    errors: { fraction: now.availability, unavailability: now.unavailability * 100 },
  }),
  'yearly-downtime': () => ({ value: yearly(now.unavailability), errors: { 'one-outage': MTTR_HOURS } }),
  'better-offer': () => {
    const gain =
      repaired(2 * MTTF_HOURS, MTTR_HOURS).availability - repaired(MTTF_HOURS, MTTR_HOURS / 2).availability;
    if (Math.abs(gain) < 1e-12) return { right: ['same'] };
    return { right: [gain > 0 ? 'double-mttf' : 'half-mttr'] };
  },
  'maximum-mttr': () => ({
    value: requiredMttr('uptime', GOAL, MTTF_HOURS).hours,
    errors: { 'one-year': yearly(1 - GOAL) },
  }),
};
