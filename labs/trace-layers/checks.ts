import { diskBehind, type ExerciseCode, readErrorsOf } from '../../src/authoring.ts';

const DIRECTORY = '/srv/backup';

export const answers: ExerciseCode['answers'] = {
  disk: (_, world) => ({ right: [diskBehind(world, 'PMX1', DIRECTORY) ?? ''] }),
  'read-errors': (_, world) => {
    const value = readErrorsOf(world, 'PMX1', diskBehind(world, 'PMX1', DIRECTORY));
    return { value, errors: { 'other-disk': 0, normalised: 100 - value } };
  },
};
