import { assignmentOf, type ExerciseCode } from '../../src/authoring.ts';

/** Default values for `exercise check`. An exam attempt replaces them with those of its own seed. */
export const values: ExerciseCode['values'] = () => assignmentOf(0);
