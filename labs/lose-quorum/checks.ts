import { type ExerciseCode, votes } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  quorum: (_, world) => ({ value: votes(world, 'PMX1')?.quorum ?? 0 }),
};
