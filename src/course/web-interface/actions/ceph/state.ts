/** The state of Ceph as seen from a node, which determines what its Ceph pages can show. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { monitorsAnswer } from '#simulator/ceph/on-demand.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { Context } from '../../action.ts';

type NodeContext = Pick<Context, 'world' | 'node'>;

export function isCephInstalled({ world, node }: NodeContext): boolean {
  return world.os[node]?.packages['ceph-mon'] !== undefined;
}

export function configuredCluster(context: NodeContext): CephCluster | undefined {
  return isCephInstalled(context) ? cephClusterOf(context.world, context.node) : undefined;
}

/** Returns the node's Ceph cluster, or undefined while the node cannot reach a majority of the monitors. */
export function reachableCluster(context: NodeContext): CephCluster | undefined {
  const cluster = configuredCluster(context);
  return cluster && monitorsAnswer(context.world, cluster, context.node) ? cluster : undefined;
}
