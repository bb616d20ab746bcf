/** Queries about CephFS, which stores file contents in a data pool and directories in a metadata pool. */
import { reachableHosts } from './reach.ts';
import type { CephCluster, CephWorld } from './types.ts';

/** The name of a file system's data pool, or undefined if there is no such file system. Defaults to the first one. */
export function dataPool({ fileSystems }: CephCluster, name = fileSystems[0]): string | undefined {
  return name !== undefined && fileSystems.includes(name) ? `${name}_data` : undefined;
}

/** The file systems without a reachable metadata server. Each needs its own. */
export function offlineFileSystems(world: CephWorld, cluster: CephCluster): readonly string[] {
  return cluster.fileSystems.slice(reachableHosts(world, cluster, cluster.metadataServers).length);
}
