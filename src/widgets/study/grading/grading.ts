/** Loads the exercises and questions that the worker's `grade` job needs. Runs on the main thread. */
import type { Assignment } from '#course/assignment/assignment.ts';
import type { GradingMaterial } from '#course/assignment/grade/material.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import type { Start } from '#course/start/start.ts';
import type { Lang } from '#i18n/language.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';

export type { GradePart, GradeRequest, GradingMaterial } from '#course/assignment/grade/material.ts';

/**
 * Downloads an assignment's grading material. Rejects if questions cannot be downloaded; the next call tries again.
 * An unknown task is not an error.
 */
export async function loadMaterial(
  assignment: Assignment,
  lang: Lang,
  tickets: readonly TicketEntry[],
): Promise<GradingMaterial> {
  const { downloadMaterial } = await importWithRetry(() => import('./download-material.ts'));
  return downloadMaterial(assignment, lang, tickets);
}

/**
 * Returns the initial cluster state from which the learners' inputs for this task are replayed; undefined if the task
 * has no cluster.
 */
export function startOf(material: GradingMaterial, taskId: string): Start | undefined {
  const task = material.find(({ id }) => id === taskId);
  return task && 'start' in task ? task.start : undefined;
}
