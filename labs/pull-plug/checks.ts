import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { lostDataMs, outageMs } from '../../src/course/exercise/facts/outages.ts';

export const answers: ExerciseCode['answers'] = {
  downtime: (_, world) => ({
    value: outageMs(world, '100') / 1000,
    errors: { container: outageMs(world, '101') / 1000, 'data-loss': lostDataMs(world, '100') / 1000 },
  }),
  delta: (_, world) => {
    const value = lostDataMs(world, '100') / 1000;
    const downtime = outageMs(world, '100') / 1000;
    return { value, errors: { downtime, sum: downtime + value } };
  },
};
