/** Remounts a scene's controls after hydration if another widget has already started the scene. */
import { type ComponentChildren, Fragment } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { ClusterScene } from './page-scenes.ts';

interface Props {
  readonly scene: ClusterScene;
  readonly children: ComponentChildren;
}

/**
 * The server rendered the children for an unloaded scene, and hydration does not update attributes, so a remount is
 * needed.
 */
export function Anew({ scene, children }: Props) {
  const [isServed, setIsServed] = useState(scene.status.peek() !== 'asleep');
  useEffect(() => setIsServed(false), []);
  return <Fragment key={isServed ? 'served' : 'own'}>{children}</Fragment>;
}
