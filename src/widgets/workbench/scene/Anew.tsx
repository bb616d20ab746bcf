/** For controls of a scene that runs already when the page's script reaches them, because another widget began it. */
import { type ComponentChildren, Fragment } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { ClusterScene } from './page-scenes.ts';

interface Props {
  readonly scene: ClusterScene;
  readonly children: ComponentChildren;
}

/** The server drew them for a cluster that sleeps, and hydration leaves attributes as they are: so they are drawn anew. */
export function Anew({ scene, children }: Props) {
  const [isServed, setIsServed] = useState(scene.status.peek() !== 'asleep');
  useEffect(() => setIsServed(false), []);
  return <Fragment key={isServed ? 'served' : 'own'}>{children}</Fragment>;
}
