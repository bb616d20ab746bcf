/**
 * Converts an exercise file to an assignment task. This module pulls in the YAML parser and all checks, so it is
 * loaded on demand.
 */
import type { NewTask } from '#course/assignment/syllabus.ts';
import { labMinutes } from '#course/exercise/minutes.ts';
import { readYaml } from '#course/exercise/read.ts';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import type { Lang } from '#i18n/language.ts';
import { exerciseProblemText, exerciseWarningTexts } from '../../shared-exercise/link-and-messages.ts';

export function readExerciseTask(lang: Lang, file: string): NewTask | string {
  const read = readStandaloneExercise(file);
  if ('problem' in read) return exerciseProblemText(lang, read);
  const exercise = bindStandalone(read.file, lang, {});
  return { kind: 'exercise', file, title: exercise.title || exercise.id, minutes: labMinutes(exercise) };
}

/** Returns the warnings about a file that `readExerciseTask` has accepted. */
export const readWarnings = (lang: Lang, file: string) =>
  exerciseWarningTexts(lang, readYaml(file).warnings());
