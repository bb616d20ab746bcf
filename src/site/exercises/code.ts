import type { ExerciseCode } from '../../course/exercise/exercise.ts';

/**
 * Imports the `checks.ts` of a built-in exercise. The bundler needs a separate `import()` pattern for each folder
 * depth.
 */
export function loadCode(folder: string): Promise<ExerciseCode> {
  const ticket = /^drills\/(.+)$/.exec(folder)?.[1];
  return ticket
    ? import(`../../../labs/drills/${ticket}/checks.ts`)
    : import(`../../../labs/${folder}/checks.ts`);
}
