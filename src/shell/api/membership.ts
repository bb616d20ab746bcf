/** Cluster membership from one host's point of view. */
import type { World } from '#simulator/cluster.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';

export interface ClusterNode {
  readonly name: string;
  /** The Corosync node ID; 0 on a standalone host. */
  readonly nodeId: number;
  readonly isOnline: boolean;
  /** The address that the node's pmxcfs broadcast; absent until received. */
  readonly address?: string;
}

/** Lists the configured nodes of this host's cluster, sorted by name. A standalone host lists only itself. */
export function nodesSeenBy(world: World, host: string): ClusterNode[] {
  const process = runningPmxcfs(world, host)?.process;
  const nodes = process?.cluster?.nodes;
  if (process === undefined || nodes === undefined) return [{ name: host, nodeId: 0, isOnline: true }];
  return nodes
    .map(({ name, nodeId }) => ({
      name,
      nodeId,
      isOnline: process.onlineNodeIds.includes(nodeId),
      address: process.addresses[name],
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** A node still counts as online for this long after its status updates stop. */
const STATUS_TTL_MS = 60_000;

/** Whether an online node stopped sending its status only recently. */
export function hasRecentStatus(world: World, { name, isOnline }: ClusterNode): boolean {
  const { sinceMs } = world.os[name]?.units.pvestatd ?? { sinceMs: Number.NEGATIVE_INFINITY };
  return isOnline && world.kernel.nowMs - sinceMs < STATUS_TTL_MS;
}

/** Whether the node is online and its pvestatd is broadcasting usage and guest states. */
export function isReportingStatus(world: World, { name, isOnline }: ClusterNode): boolean {
  return isOnline && world.os[name]?.units.pvestatd?.active === 'active';
}
