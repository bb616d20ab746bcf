import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { bytesSinceFirstSend } from '../../src/course/exercise/facts/snapshots.ts';

const MIB = 2 ** 20;

export const answers: ExerciseCode['answers'] = {
  delta: (_, world) => ({ value: bytesSinceFirstSend(world, 'PMX1', 'tank/demo', 'ztest/demo') / MIB }),
};
