/** Converts the trainer's run into an exercise. This needs the whole simulator, so the module is imported on demand. */

import type { Task } from '#course/base/task.ts';
import type { RecordedRun } from '#course/demo/clicks-as-commands.ts';
import type { Mark } from '#course/make-exercise/marks.ts';
import { type ProgressProblem, type RecordedExercise, recordExercise } from '#course/make-exercise/record.ts';
import type { Start } from '#course/start/start.ts';
import '#shell/programs/index.ts';
import type { Lang } from '#i18n/language.ts';
import { loadSetup } from '../../workbench/exercises.ts';
import { buildCluster } from '../../workbench/scene/cluster-scene.ts';

export type Recording =
  RecordedExercise | ProgressProblem | { readonly problem: 'error'; readonly detail: string };

/**
 * Converts the run into an exercise, split at `marks` (its start and the end of each step). Returns a problem instead
 * of throwing.
 */
export function* record(start: Start, run: RecordedRun, marks: readonly Mark[], lang: Lang): Task<Recording> {
  try {
    return yield* recordExercise(start, run, marks, {
      build: (one) => buildCluster(one, lang),
      loadSetup: (reference) => loadSetup(reference, lang),
    });
  } catch (error) {
    return { problem: 'error', detail: error instanceof Error ? error.message : String(error) };
  }
}

export { actionText } from '../../workbench/action-text.ts';
export { goalText } from './goal-text.ts';
