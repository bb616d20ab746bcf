import { type ExerciseCode, localJobs } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  failures: (_, world) => ({
    value: localJobs(world, 'PMX1').find(({ job }) => job.guest === '100')?.state.fail_count ?? 0,
  }),
};
