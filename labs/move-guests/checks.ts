import { type ExerciseCode, outageMs } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  gap: (_, world) => ({ value: outageMs(world, '101') / 1000 }),
};
