import type { ExerciseCode } from '../src/course/exercise/exercise.ts';

/** The `checks.ts` of a built-in exercise. The bundler needs each depth of folder spelt out. */
export function loadCode(folder: string): Promise<ExerciseCode> {
  const ticket = /^drills\/(.+)$/.exec(folder)?.[1];
  return ticket ? import(`./drills/${ticket}/checks.ts`) : import(`./${folder}/checks.ts`);
}
