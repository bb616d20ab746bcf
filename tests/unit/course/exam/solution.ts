/** The tasks of the practical part for a seed, and their solutions. */

import { assignmentOf } from '../../../../src/course/exam/tasks.ts';
import { bindExercise } from '../../../../src/course/exercise/bind.ts';
import type { Step } from '../../../../src/course/exercise/exercise.ts';
import { compileSource, readExercise } from '../../../../src/site/exercises/files.ts';

export const compiledExam = compileSource(readExercise('labs/exam'), 'en');

export const tasksOf = (seed: number) => bindExercise(compiledExam, {}, assignmentOf(seed)).steps;

/** The solution lines of all tasks before `id`, without waits for their goals. */
export function solutionsBefore(tasks: readonly Step[], id: string) {
  const end = tasks.findIndex((task) => task.id === id);
  return tasks.slice(0, end).flatMap(({ solution }) => solution);
}
