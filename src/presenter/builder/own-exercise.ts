/** Reads a custom exercise for the picker. It needs the YAML reader and the schema, so it is loaded on demand. */
import { labMinutes } from '#course/exercise/minutes.ts';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import type { Lang } from '#i18n/language.ts';
import type { ExerciseOffer } from './context.ts';

/** Returns the title, task and duration in an exercise file, or undefined if the file is invalid. */
export function readExerciseOffer(text: string, lang: Lang): ExerciseOffer | undefined {
  const read = readStandaloneExercise(text);
  if ('problem' in read) return undefined;
  // A slide shows no goals, so no goal texts are passed.
  const exercise = bindStandalone(read.file, lang, {});
  const task = exercise.intro || (exercise.steps[0]?.task ?? '');
  return { title: exercise.title, task, minutes: labMinutes(exercise) };
}
