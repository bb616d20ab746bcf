/** Implements `quorate exercise check`. */
import { checkExercise, exercisesAt } from './check.ts';
import { CHECK_USAGE } from './usage.ts';

const SHOWN_MAX = 20;

/**
 * Checks every exercise at the given paths and prints its problems.
 * @throws Error if an exercise has a problem.
 */
export async function runExerciseCommand([action, ...paths]: readonly string[]): Promise<void> {
  if (action !== 'check' || paths.length === 0) throw new Error(`Usage: exercise ${CHECK_USAGE}`);
  const found = paths.flatMap((path) => {
    const below = exercisesAt(path);
    if (below.length === 0)
      throw new Error(`${path} contains neither exercise.yaml nor a file named *.exercise.yaml.`);
    return below;
  });
  let failed = 0;
  for (const path of found) {
    const problems = await checkExercise(path, console.error);
    if (problems.length === 0) console.log(`${path}: OK`);
    else failed++;
    for (const problem of problems.slice(0, SHOWN_MAX)) console.error(problem);
    if (problems.length > SHOWN_MAX) console.error(`… and ${problems.length - SHOWN_MAX} more.`);
  }
  if (failed > 0)
    throw new Error(
      found.length === 1
        ? 'The exercise has problems.'
        : `Problems in ${failed} of ${found.length} exercises.`,
    );
}
