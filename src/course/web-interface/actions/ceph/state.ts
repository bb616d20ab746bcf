/** The state of Ceph as seen from a node, which determines what its Ceph pages can show. */
import { cephClusterOf } from '../../../../simulator/ceph/config.ts';
import { monitorsAnswer } from '../../../../simulator/ceph/reach.ts';
import type { CephCluster } from '../../../../simulator/ceph/types.ts';
import type { Context } from '../../action.ts';

type Place = Pick<Context, 'world' | 'node'>;

export function isCephInstalled({ world, node }: Place): boolean {
  return world.os[node]?.packages['ceph-mon'] !== undefined;
}

export function configuredCluster(place: Place): CephCluster | undefined {
  return isCephInstalled(place) ? cephClusterOf(place.world, place.node) : undefined;
}

/** Undefined while the node reaches no majority of the monitors. */
export function answeringCluster(place: Place): CephCluster | undefined {
  const cluster = configuredCluster(place);
  return cluster && monitorsAnswer(place.world, cluster, place.node) ? cluster : undefined;
}
