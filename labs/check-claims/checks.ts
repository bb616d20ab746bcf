import { ACTIVE_ROUND_MS, canWidenRaidz, type ExerciseCode } from '../../src/authoring.ts';

export const answers: ExerciseCode['answers'] = {
  widen: (_, world) => ({ right: [canWidenRaidz(world, 'PMX1', 'r1') ? 'widens' : 'refuses'] }),
  round: () => ({ value: ACTIVE_ROUND_MS / 1000 }),
};
