import type { World } from '#simulator/cluster.ts';
import { hasQuorum, runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { hostAddress } from '#simulator/pmxcfs/host-address.ts';
import { nodesSeenBy } from './membership.ts';

/**
 * A row of `/cluster/status`, which describes either the cluster or one node. A standalone host has no cluster row.
 * Flags are 0 or 1.
 */
export type ClusterStatusRow =
  | {
      readonly type: 'cluster';
      readonly id: 'cluster';
      readonly name: string;
      readonly nodes: number;
      readonly quorate: number;
      /** The `config_version` of corosync.conf. */
      readonly version: number;
    }
  | {
      readonly type: 'node';
      readonly id: string;
      readonly name: string;
      readonly nodeid: number;
      readonly ip?: string;
      readonly local: number;
      readonly online: number;
      /** Subscription level; always empty in the simulation. */
      readonly level: string;
    };

/** The cluster as this host sees it. */
export function clusterStatus(world: World, host: string): ClusterStatusRow[] {
  const cluster = runningPmxcfs(world, host)?.process.cluster;
  const nodes = nodesSeenBy(world, host).map(({ name, nodeId, isOnline, address }) => ({
    type: 'node' as const,
    id: `node/${name}`,
    name,
    nodeid: nodeId,
    ip: address ?? (name === host ? hostAddress(world, host) : undefined),
    local: Number(name === host),
    online: Number(isOnline),
    level: '',
  }));
  if (cluster === undefined) return nodes;
  const { name, configVersion: version } = cluster;
  const quorate = Number(hasQuorum(world, host));
  return [{ type: 'cluster', id: 'cluster', name, nodes: nodes.length, quorate, version }, ...nodes];
}
