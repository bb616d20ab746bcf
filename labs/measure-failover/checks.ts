import { type ExerciseCode, meanOutageMs, outageMs, pastOutages, requiredMtbf } from '../../src/authoring.ts';

const VM = '100';
const AVAILABILITY = 0.9999;
const HOUR_MS = 3_600_000;
const DAY_HOURS = 24;
/**
 * Downtimes that differ by up to two HA rounds count as equal, because the timing of the power cut alone can cause
 * that much difference.
 */
const SAME_MS = 20_000;

export const answers: ExerciseCode['answers'] = {
  downtime: (_, world) => ({ value: outageMs(world, VM) / 1000 }),
  comparison: (_, world) => {
    const [first = 0, second = 0] = pastOutages(world, VM).slice(-2);
    if (Math.abs(second - first) <= SAME_MS) return { right: ['same'] };
    return { right: [second > first ? 'longer' : 'shorter'] };
  },
  mean: (_, world) => {
    const seconds = meanOutageMs(world, VM) / 1000;
    return { value: seconds, errors: { sum: 2 * seconds } };
  },
  mttf: (_, world) => {
    const { hours } = requiredMtbf('uptime', AVAILABILITY, meanOutageMs(world, VM) / HOUR_MS);
    const days = hours / DAY_HOURS;
    return { value: days, tolerance: days / 10, errors: { hours, 'three-nines': days / 10 } };
  },
};
