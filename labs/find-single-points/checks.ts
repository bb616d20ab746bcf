import type { ExerciseCode } from '../../src/authoring.ts';
import { AS_BUILT, isSinglePoint, type Part, WITH_WITNESS } from './rack.ts';

const OPTIONS: readonly Part[] = ['switch', 'ups', 'PMX1', 'PMX2', 'psu', 'disk'];

export const results: ExerciseCode['results'] = {
  'as-built': () => ({ right: OPTIONS.filter((part) => isSinglePoint(AS_BUILT, part)) }),
  'with-witness': () => ({ right: OPTIONS.filter((part) => isSinglePoint(WITH_WITNESS, part)) }),
};
