/** The ownership of a scene's saved run. `useExercise` sets it up, and all widgets of the scene share it. */
import type { Ownership } from '../../ui/record/ownership.ts';
import type { ClusterScene } from './page-scenes.ts';

export const ownerships = new WeakMap<ClusterScene, Ownership>();

/** Skips the change if another tab owns the scene's run. */
export function asOwner(scene: ClusterScene, change: () => void): void {
  const ownership = ownerships.get(scene);
  if (ownership) ownership.write(change);
  else change();
}
