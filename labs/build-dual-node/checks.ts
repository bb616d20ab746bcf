import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { COURSE_NAMES, valuesOf } from '../../src/my-cluster/lab-check/names.ts';

/** The check of pasted output replaces them with the learner's own names. */
export const values: ExerciseCode['values'] = () => valuesOf(COURSE_NAMES);
