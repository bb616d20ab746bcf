import type { ExerciseCode } from '#course/exercise/exercise.ts';

/**
 * Imports the `checks.ts` of a built-in exercise. The bundler needs a separate `import()` pattern for each folder
 * depth.
 */
export function loadCode(folder: string): Promise<ExerciseCode> {
  const [group, name] = folder.split('/');
  return name === undefined
    ? import(`../../../labs/${folder}/checks.ts`)
    : import(`../../../labs/${group}/${name}/checks.ts`);
}
