/** Remounts a scene's controls after hydration if another widget has already started the scene. */
import { type ComponentChildren, Fragment } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { ClusterScene } from './page-scenes.ts';
import { prerenderedScenes } from './prerendered.ts';

interface Props {
  readonly scene: ClusterScene;
  readonly children: ComponentChildren;
}

/**
 * Remounts its children once if necessary. The server rendered them for a simulation that had not loaded, and
 * hydration does not update attributes.
 */
export function Remount({ scene, children }: Props) {
  const [isServerMarkup, setIsServerMarkup] = useState(
    scene.status.peek() !== 'asleep' && !prerenderedScenes.has(scene),
  );
  useEffect(() => setIsServerMarkup(false), []);
  return <Fragment key={isServerMarkup ? 'served' : 'own'}>{children}</Fragment>;
}
