import { type ExerciseCode, lineCount } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  'missing-lines': (_, world) => {
    const left = lineCount(world, 'PMX1', 'tank/a', 'log');
    return { value: lineCount(world, 'PMX1', 'tank/b', 'log') - left, errors: { left } };
  },
};
