/** Validates exercise files and runs their solutions in the simulator. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Problem, problemOf } from '#course/exercise/problem.ts';
import { playExercise } from '#course/make-exercise/validate-file.ts';
import { FALLBACK_LANGUAGE } from '#i18n/language.ts';
import {
  codeOf,
  compileSource,
  type ExerciseSource,
  MAIN_FILE,
  readExercise,
} from '#site/exercises/files.ts';

const DEPTH_MAX = 3;

/**
 * Returns the exercises at a path: the path itself if it is one, or else the exercise folders and `*.exercise.yaml`
 * files below it.
 */
export function exercisesAt(path: string, depth = 0): readonly string[] {
  const isTexts = /(^|[\\/])[a-z]{2,3}\.yaml$/.test(path) && existsSync(join(dirname(path), MAIN_FILE));
  if (isTexts) return [dirname(path)];
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory() || existsSync(join(path, MAIN_FILE)))
    return [path];
  return readdirSync(path, { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return /\.exercise\.ya?ml$/.test(entry.name) ? [join(path, entry.name)] : [];
    return depth < DEPTH_MAX && !/^(\.|node_modules$)/.test(entry.name)
      ? exercisesAt(join(path, entry.name), depth + 1)
      : [];
  });
}

async function play(source: ExerciseSource): Promise<readonly Problem[]> {
  try {
    return await playExercise(source.file, compileSource(source, FALLBACK_LANGUAGE), await codeOf(source));
  } catch (error) {
    return [problemOf(error, [])];
  }
}

/**
 * Returns one line per problem. Warnings do not count as problems, and go to `onWarning` before the exercise is
 * played.
 */
export async function checkExercise(
  path: string,
  onWarning?: (line: string) => void,
): Promise<readonly string[]> {
  try {
    const source = readExercise(path);
    for (const warning of source.warnings()) onWarning?.(warning);
    return (await play(source)).map(source.describe);
  } catch (error) {
    return (error instanceof Error ? error.message : String(error)).split('\n');
  }
}
