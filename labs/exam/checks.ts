import { assignmentOf } from '../../src/course/exam/tasks.ts';
import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';

/** Default values for `exercise check`. An exam attempt replaces them with those of its own seed. */
export const values: ExerciseCode['values'] = () => assignmentOf(0);
