/** The machines that have a web interface: those of the run, which another scenario changes. */
import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';

/** The plain Debian host of the named clusters, whose roles are known only once the simulator has loaded. */
const WITNESS = 'zeuge';

/** `first`: the machines to choose from until then. */
export function useNodes(scene: ClusterScene, first: readonly string[]): readonly string[] {
  const run = scene.runs.value;
  return useMemo(() => {
    if (!scene.world) return first.filter((host) => host !== WITNESS);
    return Object.entries(scene.world.os).flatMap(([name, { units }]) => (units.pveproxy ? [name] : []));
  }, [scene, run]);
}
