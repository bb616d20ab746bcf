/** What a failure does to Ceph, external storage and local storage other than ZFS. */
import type { Cluster, Storage } from '../inventory.ts';
import type { Cable } from '../twin/cabling.ts';
import { failedOsd } from '../twin/ceph-layout.ts';
import { cephImpact } from './ceph.ts';
import type { Failure, StorageImpact } from './types.ts';

/** Block storage that may have a second path, which the text does not show. */
const MULTIPATH_TYPES = ['iscsi', 'iscsidirect', 'lvm', 'zfs'];
/** External storage on several servers, whose redundancy the text does not show. */
const CLUSTERED_TYPES = ['rbd', 'cephfs', 'glusterfs'];

function cutOffFrom({ id }: Storage, down: readonly Cable[]): string[] {
  return [...new Set(down.filter(({ storages }) => storages.includes(id)).map(({ node }) => node))];
}

/** Storages that may run over one of the cables, although the text does not show it. */
function unplacedImpacts({ inventory }: Cluster, down: readonly Cable[]): StorageImpact[] {
  const { nodes, storages } = inventory;
  const shown = nodes.find(({ uplinks }) => uplinks?.length);
  return storages.flatMap(({ id, kind }) => {
    const hit = nodes.filter(
      (node) =>
        down.some((cable) => cable.node === node.name) &&
        (node.uplinks?.length ? node : shown)?.unplacedStorages?.includes(id),
    );
    if (hit.length === 0) return [];
    // A node that loses Ceph takes its OSDs from the others.
    return { id, nodes: (kind === 'ceph' ? nodes : hit).map(({ name }) => name), state: 'unknown' };
  });
}

function cephImpacts(
  cluster: Cluster,
  failure: Failure,
  down: readonly Cable[],
  fenced: readonly string[],
): StorageImpact[] {
  const { kind, node = '' } = failure;
  const storages = cluster.inventory.storages.filter((storage) => storage.kind === 'ceph');
  const cutOff = [...new Set(storages.flatMap((storage) => cutOffFrom(storage, down)))];
  const gone = kind === 'node' ? [node] : cutOff;
  const osds = kind === 'osd' ? [failedOsd(cluster.inventory, failure) ?? []].flat() : [];
  const without = (nodes: readonly string[], areNodesIntact: boolean) =>
    nodes.length + osds.length > 0 ? cephImpact(cluster, { nodes, osds, areNodesIntact }) : [];
  const lasting = without(gone, kind !== 'node');
  // A node that is only reset brings its OSDs back, but nothing shows how long its boot takes.
  const passing = (fenced.length > 0 ? without([...new Set([...gone, ...fenced])], true) : [])
    .filter(({ id }) => !lasting.some((impact) => impact.id === id))
    .map((impact): StorageImpact => (impact.state === 'paused' ? impact : { ...impact, state: 'unknown' }));
  return [
    ...storages.map(({ id }): StorageImpact => ({ id, nodes: cutOff, state: 'stalled' })),
    ...lasting,
    ...passing,
  ];
}

function failedStorages({ inventory }: Cluster, { kind, node, storages = [] }: Failure): StorageImpact[] {
  if (kind !== 'storage') return [];
  if (node !== undefined) return storages.map((id) => ({ id, nodes: [node], state: 'unknown' }));
  const nodes = inventory.nodes.filter(({ isOffline }) => !isOffline).map(({ name }) => name);
  const isCluster = (id: string) =>
    inventory.storages.some((each) => each.id === id && CLUSTERED_TYPES.includes(each.type));
  return storages.map((id) => ({ id, nodes, state: isCluster(id) ? 'unknown' : 'stalled' }));
}

/** `down`: the cables that stop working. `fenced`: the nodes that are reset while others keep quorum. */
export function storageImpact(
  cluster: Cluster,
  failure: Failure,
  down: readonly Cable[],
  fenced: readonly string[],
): StorageImpact[] {
  const external = cluster.inventory.storages
    .filter(({ kind }) => kind === 'external')
    .map(
      (storage): StorageImpact => ({
        id: storage.id,
        nodes: cutOffFrom(storage, down),
        state: MULTIPATH_TYPES.includes(storage.type) ? 'unknown' : 'stalled',
      }),
    );
  return [
    ...failedStorages(cluster, failure),
    ...external,
    ...unplacedImpacts(cluster, down),
    ...cephImpacts(cluster, failure, down, fenced),
  ].filter(({ nodes }) => nodes.length > 0);
}
