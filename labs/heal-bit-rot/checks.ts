import { type ExerciseCode, errorCounts } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  'checksum-errors': (_, world) => ({ value: errorCounts(world, 'PMX1', 'ztest').checksum }),
};
