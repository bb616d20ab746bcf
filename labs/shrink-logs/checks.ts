import { compressRatio, type ExerciseCode } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  magnitude: (_, world) => {
    const ratio = compressRatio(world, 'PMX1', 'data/logs');
    if (ratio < 10) return { right: ['below-10'] };
    return { right: [ratio < 100 ? 'below-100' : 'above-100'] };
  },
  ratio: (_, world) => ({ value: compressRatio(world, 'PMX1', 'data/logs'), errors: { before: 1 } }),
};
