/**
 * Scenario names for user-defined clusters, such as `2-nodes-qdevice`, `3-nodes-ceph`, `5-nodes` and `2-nodes-apart`.
 */

export interface CustomCluster {
  /** The number of nodes, from one to five. */
  readonly nodes: number;
  /**
   * How the nodes are joined. `apart`: standalone nodes. `qdevice`: a cluster with a QDevice, for an even number of
   * nodes only.
   */
  readonly topology: 'apart' | 'cluster' | 'qdevice';
  /**
   * The state of Ceph, which needs a cluster of at least three nodes. `installed`: only the packages, without any
   * configuration.
   */
  readonly ceph: 'none' | 'installed' | 'running';
}

export const NODES_MAX = 5;
/** One node for each replica of a Ceph pool. */
const CEPH_NODES_MIN = 3;

const NAME = /^([1-5])-nodes(?:-(apart|qdevice))?(?:-ceph(-installed)?)?$/;

export function canHaveCeph({ nodes, topology }: Omit<CustomCluster, 'ceph'>): boolean {
  return nodes >= CEPH_NODES_MIN && topology === 'cluster';
}

/** The topologies that are possible with this number of nodes. */
export function topologiesOf(nodes: number): readonly CustomCluster['topology'][] {
  if (nodes === 1) return ['apart', 'cluster'];
  return nodes % 2 === 0 ? ['apart', 'cluster', 'qdevice'] : ['apart', 'cluster'];
}

export function customClusterName({ nodes, topology, ceph }: CustomCluster): string {
  const suffixes = { none: '', installed: '-ceph-installed', running: '-ceph' };
  return `${nodes}-nodes${topology === 'cluster' ? '' : `-${topology}`}${suffixes[ceph]}`;
}

/** Parses the output of `customClusterName`; undefined for other names and invalid combinations. */
export function parseCustomClusterName(name: string): CustomCluster | undefined {
  const [, count, word, installed] = NAME.exec(name) ?? [];
  const nodes = Number(count);
  const topology = topologiesOf(nodes).find((one) => one === (word ?? 'cluster'));
  if (count === undefined || topology === undefined) return undefined;
  if (!name.includes('-ceph')) return { nodes, topology, ceph: 'none' };
  return canHaveCeph({ nodes, topology })
    ? { nodes, topology, ceph: installed === undefined ? 'running' : 'installed' }
    : undefined;
}
