import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { errorCounts } from '../../src/course/exercise/facts/pools.ts';

export const answers: ExerciseCode['answers'] = {
  'checksum-errors': (_, world) => ({ value: errorCounts(world, 'PMX1', 'ztest').checksum }),
};
