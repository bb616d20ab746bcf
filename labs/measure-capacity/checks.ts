import { availableBytes, type ExerciseCode, reservedBytes } from '../../src/authoring.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;

export const answers: ExerciseCode['answers'] = {
  available: (_, world) => ({ value: availableBytes(world, 'PMX1', 'z2') / GIB }),
  reserved: (_, world) => ({ value: reservedBytes(world, 'PMX1', 'z2/v8') / MIB }),
};
