/** The tasks of the practical part for a seed, and their solutions. */

import { assignmentOf } from '#course/exam/tasks.ts';
import { bindExercise } from '#course/exercise/bind.ts';
import type { Step } from '#course/exercise/exercise.ts';
import { compileSource, readExercise } from '#site/exercises/files.ts';

export const compiledExam = compileSource(readExercise('labs/exam'), 'en');

export const tasksOf = (seed: number) => bindExercise(compiledExam, {}, assignmentOf(seed)).steps;

/** The solution lines of all tasks before `id`, without waits for their goals. */
export function solutionsBefore(tasks: readonly Step[], id: string) {
  const end = tasks.findIndex((task) => task.id === id);
  return tasks.slice(0, end).flatMap(({ solution }) => solution);
}
