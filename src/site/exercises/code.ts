import type { ExerciseCode } from '../../course/exercise/exercise.ts';

/** The `checks.ts` of a built-in exercise. The bundler needs each depth of folder spelt out. */
export function loadCode(folder: string): Promise<ExerciseCode> {
  const ticket = /^drills\/(.+)$/.exec(folder)?.[1];
  return ticket
    ? import(`../../../labs/drills/${ticket}/checks.ts`)
    : import(`../../../labs/${folder}/checks.ts`);
}
