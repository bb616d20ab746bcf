import type { ClusterScene } from './page-scenes.ts';

/** The scenes that were already running when the build rendered their workbench, and are so when it hydrates. */
export const prerenderedScenes = new WeakSet<ClusterScene>();

/** Whether the picture that the build computed may stand in for the scene's own. */
export function showsFirstPicture(scene: ClusterScene): boolean {
  if (scene.runs.peek() === 0) return true;
  return prerenderedScenes.has(scene) && !scene.canUndo.peek() && scene.nowMs.peek() === scene.startMs.peek();
}
