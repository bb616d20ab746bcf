import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { availableBytes, reservedBytes } from '../../src/course/exercise/facts/pools.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;

export const answers: ExerciseCode['answers'] = {
  available: (_, world) => ({ value: availableBytes(world, 'PMX1', 'z2') / GIB }),
  reserved: (_, world) => ({ value: reservedBytes(world, 'PMX1', 'z2/v8') / MIB }),
};
