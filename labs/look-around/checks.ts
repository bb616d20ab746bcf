import { type ExerciseCode, versionsOf } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  version: (_, world) => ({ values: versionsOf(world, 'PMX1') }),
};
