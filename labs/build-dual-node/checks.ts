import { COURSE_NAMES, type ExerciseCode, valuesOf } from '../../src/authoring.ts';

/**
 * Placeholder values for this lab, from the course's default names. When pasted output is checked, the learner's own
 * names replace them.
 */
export const values: ExerciseCode['values'] = () => valuesOf(COURSE_NAMES);
