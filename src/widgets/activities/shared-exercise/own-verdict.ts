/**
 * Grades the learner's saved work on a step-based exercise in their own browser, by the same rules as the trainer's
 * results page.
 */

import { gradeSteps } from '#course/assignment/grade/cluster-tasks.ts';
import type { TaskVerdict } from '#course/assignment/grade/material.ts';
import { runWorkOf } from '#course/assignment/run-work.ts';
import { type Task, waitFor } from '#course/base/task.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { stepBaseline } from '#course/judge/step-baseline.ts';
import type { Start } from '#course/start/start.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { checkSentences } from '../../ui/text/check-sentences.ts';
import { buildCluster } from '../../workbench/scene/cluster-scene.ts';
import { loadAllPrograms } from '../../workbench/scene/page-scenes.ts';

const GRADING_ERROR_VERDICT: TaskVerdict = { status: 'cannot-tell', items: [], note: { reason: 'error' } };

export function* gradeOwnWork(exercise: Exercise, start: Start, saved: Fields): Task<TaskVerdict> {
  try {
    const { journal, ...work } = yield* runWorkOf(saved);
    if (!journal) return GRADING_ERROR_VERDICT;
    yield* waitFor(loadAllPrograms());
    const { world } = yield* buildCluster(start, exercise.lang);
    const baseline = stepBaseline(exercise, world, checkSentences(exercise.lang));
    return yield* gradeSteps(exercise, start, baseline, { ...work, journal });
  } catch {
    return GRADING_ERROR_VERDICT;
  }
}
