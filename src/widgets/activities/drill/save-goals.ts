import type { Incident } from '#course/drill/incident.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

/**
 * Calls `save` whenever another goal of the troubleshooting incident is met, even if the learner only waited. Returns
 * a function that stops watching.
 */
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
