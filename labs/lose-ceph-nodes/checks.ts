import { type ExerciseCode, lostDataMs, outageMs, runningOsds } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  osds: (_, world) => ({ value: runningOsds(world, 'PMX1') }),
  missing: (_, world) => ({ right: [lostDataMs(world, '100') === 0 ? 'nothing' : 'since-replication'] }),
  downtime: (_, world) => ({ value: outageMs(world, '100') / 1000 }),
};
