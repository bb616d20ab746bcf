import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';

/**
 * Returns the hosts of the current run, each of which gets a terminal tab. Until the simulator has loaded, returns
 * `initialHosts`.
 */
export function useHosts(scene: ClusterScene, initialHosts: readonly string[]): readonly string[] {
  const run = scene.runs.value;
  return useMemo(() => (scene.world ? Object.keys(scene.world.hardware.hosts) : initialHosts), [scene, run]);
}
