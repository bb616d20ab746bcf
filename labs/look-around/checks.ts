import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { versionsOf } from '../../src/course/exercise/facts/hosts.ts';

export const answers: ExerciseCode['answers'] = {
  version: (_, world) => ({ values: versionsOf(world, 'PMX1') }),
};
