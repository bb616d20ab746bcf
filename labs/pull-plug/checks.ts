import { type ExerciseCode, lostDataMs, outageMs } from '../../src/authoring.ts';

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
