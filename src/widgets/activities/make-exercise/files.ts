/**
 * Re-exports the functions that read and write exercise files. They depend on the YAML library and the schema, so
 * this module is imported on demand.
 */

export { BYTES_MAX, readYaml } from '#course/exercise/read.ts';
export { readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
export {
  formTextsOf,
  rewriteId,
  rewriteTexts,
  uniqueExerciseId,
  writeExercise,
} from '#course/make-exercise/write-file.ts';
export { checkSentences } from '../../ui/text/check-sentences.ts';
export { goalText } from './goal-text.ts';
