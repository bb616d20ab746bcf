import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { outageMs } from '../../src/course/exercise/facts/outages.ts';

export const answers: ExerciseCode['answers'] = {
  gap: (_, world) => ({ value: outageMs(world, '101') / 1000 }),
};
