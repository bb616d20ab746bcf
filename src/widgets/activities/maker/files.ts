/** Reads and writes exercise files. It brings YAML and the schema along, so it is imported on demand. */
export {
  freeId,
  rewriteId,
  rewriteWords,
  wordsOf,
  writeExercise,
} from '../../../course/exercise/make/write-file.ts';
export { readPassedExercise } from '../../../course/exercise/passed.ts';
export { BYTES_MAX, readYaml } from '../../../course/exercise/read.ts';
export { wordingOf } from './wording.ts';
