/** The machines that have a web interface: those of the run, which another scenario changes. */
import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';

/** `first`: what to offer until the simulator is there. */
export function useNodes(scene: ClusterScene, first: readonly string[]): readonly string[] {
  const run = scene.runs.value;
  return useMemo(() => {
    const hosts = Object.entries(scene.world?.os ?? {});
    return scene.world ? hosts.flatMap(([name, { units }]) => (units.pveproxy ? [name] : [])) : first;
  }, [scene, run]);
}
