import type { Incident } from '../../../course/drill/incident.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

/** Waiting for a goal is work, also in a visit without any input. Returns a function that stops watching. */
export function saveReachedGoals({ step }: Incident, scene: ClusterScene, save: () => void): () => void {
  let metBefore = Number.POSITIVE_INFINITY;
  return scene.version.subscribe(() => {
    const { world } = scene;
    if (!world) return;
    const met = step.goals.filter(({ isMet }) => isMet(world)).length;
    if (met > metBefore && scene.canUndo.peek()) save();
    metBefore = met;
  });
}
