/** The npm package has no `labs/`, so its build replaces this module with the value. */

import type { Start } from '../../course/start/start.ts';
import { CATALOG, loadExercise } from '../../site/exercises/index.ts';

/** By folder: the cluster of each lab and of the demo, or null for a lab on paper. */
export const LAB_CLUSTERS: Readonly<Record<string, Start['cluster'] | null>> = Object.fromEntries(
  await Promise.all(
    CATALOG.filter(({ kind }) => kind === 'lab' || kind === 'demo').map(async ({ id, folder }) => [
      folder,
      (await loadExercise(id)).start?.cluster ?? null,
    ]),
  ),
);
