/** The hosts that get a terminal tab: those of the current run. */
import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';

/** Returns `first` until the simulator has loaded. */
export function useHosts(scene: ClusterScene, first: readonly string[]): readonly string[] {
  const run = scene.runs.value;
  return useMemo(() => (scene.world ? Object.keys(scene.world.hardware.hosts) : first), [scene, run]);
}
