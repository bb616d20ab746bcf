import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { votes } from '../../src/course/exercise/facts/cluster.ts';

export const answers: ExerciseCode['answers'] = {
  quorum: (_, world) => ({ value: votes(world, 'PMX1')?.quorum ?? 0 }),
};
