import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { runningOsds } from '../../src/course/exercise/facts/ceph.ts';
import { lostDataMs, outageMs } from '../../src/course/exercise/facts/outages.ts';

export const answers: ExerciseCode['answers'] = {
  osds: (_, world) => ({ value: runningOsds(world, 'PMX1') }),
  missing: (_, world) => ({ right: [lostDataMs(world, '100') === 0 ? 'nothing' : 'since-replication'] }),
  downtime: (_, world) => ({ value: outageMs(world, '100') / 1000 }),
};
