/**
 * Lists each lab's cluster for `quorate shell --lab`. The npm package has no `labs/`, so its build replaces this
 * module with the computed value.
 */

import type { Start } from '#course/start/start.ts';
import { CATALOG, loadExercise } from '#site/exercises/index.ts';

/** Maps the folder name of each lab and of the demo to its cluster, or to null for a pen-and-paper lab. */
export const LAB_CLUSTERS: Readonly<Record<string, Start['cluster'] | null>> = Object.fromEntries(
  await Promise.all(
    CATALOG.filter(({ kind }) => kind === 'lab' || kind === 'demo').map(async ({ id, folder }) => [
      folder,
      (await loadExercise(id)).start?.cluster ?? null,
    ]),
  ),
);
