import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { canWidenRaidz } from '../../src/course/exercise/facts/pools.ts';
import { ACTIVE_ROUND_MS } from '../../src/simulator/ha/live/rounds.ts';

export const answers: ExerciseCode['answers'] = {
  widen: (_, world) => ({ right: [canWidenRaidz(world, 'PMX1', 'r1') ? 'widens' : 'refuses'] }),
  round: () => ({ value: ACTIVE_ROUND_MS / 1000 }),
};
