/** What a failure does to Ceph, external storage and local storage other than ZFS. */
import type { Cluster, Storage } from '../inventory.ts';
import type { Cable } from '../twin/cabling.ts';
import type { Failure, StorageImpact } from './types.ts';

/** Block storage that may have a second path, which the text does not show. */
const MULTIPATH_TYPES = ['iscsi', 'iscsidirect', 'lvm', 'zfs'];

function cutOffFrom({ id }: Storage, down: readonly Cable[]): string[] {
  return [...new Set(down.filter(({ storages }) => storages.includes(id)).map(({ node }) => node))];
}

function cephImpacts(
  cluster: Cluster,
  failure: Failure,
  down: readonly Cable[],
  gone: readonly string[],
): StorageImpact[] {
  const storages = cluster.inventory.storages.filter(({ kind }) => kind === 'ceph');
  const cutOff = [...new Set(storages.flatMap((storage) => cutOffFrom(storage, down)))];
  const isOsd = failure.kind === 'osd';
  const nodes = [...new Set([...gone, ...cutOff])];
  if (storages.length === 0 || (nodes.length === 0 && !isOsd)) return [];
  return [
    ...storages.map(({ id }): StorageImpact => ({ id, nodes: cutOff, state: 'stalled' })),
    ...storages.map(
      ({ id }): StorageImpact => ({
        id,
        nodes: cluster.inventory.nodes.map(({ name }) => name).filter((name) => !nodes.includes(name)),
        state: 'unknown',
      }),
    ),
  ];
}

function failedStorages({ inventory }: Cluster, { kind, node, storages = [] }: Failure): StorageImpact[] {
  if (kind !== 'storage') return [];
  if (node !== undefined) return storages.map((id) => ({ id, nodes: [node], state: 'unknown' }));
  const nodes = inventory.nodes.filter(({ isOffline }) => !isOffline).map(({ name }) => name);
  return storages.map((id) => ({ id, nodes, state: 'stalled' }));
}

/** `down`: the cables that stop working. `gone`: the nodes that fail or are reset. */
export function storageImpact(
  cluster: Cluster,
  failure: Failure,
  down: readonly Cable[],
  gone: readonly string[],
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
    ...cephImpacts(cluster, failure, down, gone),
  ].filter(({ nodes }) => nodes.length > 0);
}
