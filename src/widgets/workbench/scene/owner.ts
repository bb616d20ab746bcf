/**
 * Tracks, for each scene, which browser tab may write its saved run. `useExercise` creates the entry, and all widgets
 * of the scene share it.
 */
import type { Ownership } from '../../ui/progress/ownership.ts';
import type { ClusterScene } from './page-scenes.ts';

export const ownerships = new WeakMap<ClusterScene, Ownership>();

/** Runs `change`, unless another browser tab owns the scene's saved run. */
export function asOwner(scene: ClusterScene, change: () => void): void {
  const ownership = ownerships.get(scene);
  if (ownership) ownership.write(change);
  else change();
}
