import { bytesSinceFirstSend, type ExerciseCode } from '../../src/authoring.ts';

const MIB = 2 ** 20;

export const answers: ExerciseCode['answers'] = {
  delta: (_, world) => ({ value: bytesSinceFirstSend(world, 'PMX1', 'tank/demo', 'ztest/demo') / MIB }),
};
