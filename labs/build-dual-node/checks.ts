import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';
import { COURSE_NAMES, valuesOf } from '../../src/my-cluster/lab-check/names.ts';

/** The course's default names. The check of pasted output replaces them with the learner's own. */
export const values: ExerciseCode['values'] = () => valuesOf(COURSE_NAMES);
