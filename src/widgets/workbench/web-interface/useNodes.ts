/** The hosts of the current run that have a web interface. */
import { useMemo } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';

/**
 * The name of the QDevice host in the built-in clusters (German for "witness"). It is excluded by name, because host
 * roles are unknown until the simulator has loaded.
 */
const QDEVICE_HOST = 'zeuge';

/** Returns the names of the Proxmox VE nodes. Until the simulator has loaded, they are taken from `initialHosts`. */
export function useNodes(scene: ClusterScene, initialHosts: readonly string[]): readonly string[] {
  const run = scene.runs.value;
  return useMemo(() => {
    if (!scene.world) return initialHosts.filter((host) => host !== QDEVICE_HOST);
    return Object.entries(scene.world.os).flatMap(([name, { units }]) => (units.pveproxy ? [name] : []));
  }, [scene, run]);
}
