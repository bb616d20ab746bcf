import { COURSE_NAMES, type ExerciseCode, valuesOf } from '../../src/authoring.ts';

/** The course's default names. The check of pasted output replaces them with the learner's own. */
export const values: ExerciseCode['values'] = () => valuesOf(COURSE_NAMES);
