import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { localJobs } from '../../src/simulator/replication/due.ts';

export const answers: ExerciseCode['answers'] = {
  failures: (_, world) => ({
    value: localJobs(world, 'PMX1').find(({ job }) => job.guest === '100')?.state.fail_count ?? 0,
  }),
};
