/**
 * The worker job that grades hand-ins (the learners' submitted work). Functions cannot be posted to a worker, so this
 * module bundles the `checks.ts` of every built-in exercise.
 */
import { gradeAll } from '#course/assignment/grade/grade.ts';
import type { GradePart, GradeRequest } from '#course/assignment/grade/material.ts';
import type { ExerciseCode } from '#course/exercise/exercise.ts';

const CHECKS_BY_PATH = import.meta.glob<ExerciseCode>('../../../../labs/**/checks.ts', { eager: true });

export function gradeHandIns(request: GradeRequest): AsyncIterable<GradePart> {
  return gradeAll(request, ({ folder }) => CHECKS_BY_PATH[`../../../../labs/${folder}/checks.ts`] ?? {});
}
