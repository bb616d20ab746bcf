import { assignmentOf } from '../../src/course/exam/tasks.ts';
import type { ExerciseCode } from '../../src/course/exercise/exercise.ts';

/** For `exercise check`. An attempt replaces them with the assignment of its own seed. */
export const values: ExerciseCode['values'] = () => assignmentOf(0);
