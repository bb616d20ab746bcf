import { type ExerciseCode, measurePowerCut } from '../../src/authoring.ts';

export const checks: ExerciseCode['checks'] = {
  measured: (world) => measurePowerCut(world) !== undefined,
  'second-pool': (world) => Object.keys(world.zfs.PMX1?.pools ?? {}).length > 1,
};
