import { labIds, loadExercise } from '#site/exercises/index.ts';

export const allLabs = await Promise.all(labIds.map((id) => loadExercise(id)));
export const clusterLabs = allLabs.filter(({ start }) => start);
