/** The machines that have a tab: those of the run, which another scenario changes. */
import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';

/** `first`: what to show until the simulator is there. */
export function useHosts(scene: ClusterScene, first: readonly string[]): readonly string[] {
  const run = scene.runs.value;
  return useMemo(() => (scene.world ? Object.keys(scene.world.hardware.hosts) : first), [scene, run]);
}
