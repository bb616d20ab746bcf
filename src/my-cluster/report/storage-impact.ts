/** What a failure does to Ceph, external storage and local storage other than ZFS. */
import { type Cluster, hasOneServer, type Inventory, type Storage } from '../inventory.ts';
import { isRead } from '../topics.ts';
import type { Cable } from '../twin/cabling.ts';
import { failedOsd } from '../twin/ceph-layout.ts';
import { cephImpact } from './ceph.ts';
import type { Failure, StorageImpact } from './types.ts';

/** Block storage that may have a second path, which the text does not show. */
const MULTIPATH_TYPES = ['iscsi', 'iscsidirect', 'lvm', 'zfs'];

/** The nodes that lose their cable to the storage, and those that may. */
function cutOffFrom({ id, type, nodes }: Storage, down: readonly Cable[]) {
  const own = down.filter(({ node }) => nodes?.includes(node) ?? true);
  const carrying = own.filter(({ storages, unplaced }) => storages.includes(id) && !unplaced?.includes(id));
  const certain = new Set(MULTIPATH_TYPES.includes(type) ? [] : carrying.map(({ node }) => node));
  const possible = [...carrying, ...own.filter(({ unplaced }) => unplaced?.includes(id))].map(
    ({ node }) => node,
  );
  return { certain: [...certain], possible: [...new Set(possible)].filter((node) => !certain.has(node)) };
}

/** Backup targets and other storages without guests do not count, as far as the text shows all guests' storages. */
function networkStorages({ nodes, guests, storages }: Inventory): Storage[] {
  const used = new Set(guests.flatMap((guest) => [...guest.storages, ...(guest.fileStorages ?? [])]));
  const mayHaveMore =
    !nodes.every((node) => node.isOffline || isRead(node, 'guests')) ||
    guests.some((guest) => guest.storages.length === 0 && !guest.isConfigRead);
  return storages.filter(
    ({ id, kind, type, isDisabled }) =>
      (kind === 'ceph' || kind === 'external') &&
      (used.has(id) || (mayHaveMore && type !== 'pbs' && !isDisabled)),
  );
}

function clientsOf(inventory: Inventory, { nodes, serverNode }: Storage): string[] {
  return inventory.nodes
    .filter(({ name, isOffline }) => !isOffline && name !== serverNode && (nodes?.includes(name) ?? true))
    .map(({ name }) => name);
}

/** Storages that a node serves stop with it. Nothing shows how soon a node that is only reset serves them again. */
function servedImpacts(
  inventory: Inventory,
  { kind, node }: Failure,
  fenced: readonly string[],
): StorageImpact[] {
  return inventory.storages.flatMap((storage): StorageImpact[] => {
    const { id, serverNode } = storage;
    const hasFailed = kind === 'node' && node === serverNode;
    if (serverNode === undefined || !(hasFailed || fenced.includes(serverNode))) return [];
    if (!networkStorages(inventory).includes(storage)) return [];
    return [{ id, nodes: clientsOf(inventory, storage), state: hasFailed ? 'stalled' : 'unknown' }];
  });
}

function cableImpacts(inventory: Inventory, down: readonly Cable[]): StorageImpact[] {
  return (down.length > 0 ? networkStorages(inventory) : []).flatMap((storage): StorageImpact[] => {
    const { certain, possible } = cutOffFrom(storage, down);
    // A node that serves the storage still reaches it, but the others do not.
    const { id, serverNode = '' } = storage;
    const withClients = (nodes: string[]) =>
      nodes.includes(serverNode) ? clientsOf(inventory, storage) : nodes;
    return [
      { id, nodes: withClients(certain), state: 'stalled' },
      { id, nodes: withClients(possible), state: 'unknown' },
    ];
  });
}

/** For the nodes that still reach Ceph. */
function cephImpacts(
  cluster: Cluster,
  failure: Failure,
  down: readonly Cable[],
  fenced: readonly string[],
): StorageImpact[] {
  const { inventory } = cluster;
  const { kind, node = '' } = failure;
  // A node's OSDs serve a storage even if that is restricted to other nodes.
  const cuts = inventory.storages
    .filter((storage) => storage.kind === 'ceph')
    .map((storage) => cutOffFrom({ ...storage, nodes: undefined }, down));
  const osd = kind === 'osd' ? failedOsd(inventory, failure) : undefined;
  const osds = osd === undefined ? [] : [osd];
  const without = (nodes: readonly string[], areNodesIntact: boolean) =>
    nodes.length + osds.length > 0
      ? cephImpact(cluster, { nodes: [...new Set(nodes)], osds, areNodesIntact })
      : [];
  const gone = kind === 'node' ? [node] : cuts.flatMap(({ certain }) => certain);
  const lasting = without(gone, kind !== 'node');
  // A node that is only reset brings its OSDs back, but nothing shows how long its boot takes.
  const possible = cuts.flatMap((cut) => cut.possible);
  const doubtful = [...fenced, ...possible];
  const passing = (doubtful.length > 0 ? without([...gone, ...doubtful], true) : [])
    .filter(({ id }) => !lasting.some((impact) => impact.id === id))
    .map(
      (impact): StorageImpact =>
        impact.state === 'paused' && fenced.length > 0
          ? impact
          : { id: impact.id, nodes: impact.nodes, state: 'unknown' },
    );
  return [...lasting, ...passing];
}

function failedStorages({ inventory }: Cluster, { kind, node, storages = [] }: Failure): StorageImpact[] {
  if (kind !== 'storage') return [];
  if (node !== undefined) return storages.map((id) => ({ id, nodes: [node], state: 'unknown' }));
  const nodes = inventory.nodes.filter(({ isOffline }) => !isOffline).map(({ name }) => name);
  const isCluster = (id: string) => inventory.storages.some((each) => each.id === id && !hasOneServer(each));
  return storages.map((id) => ({ id, nodes, state: isCluster(id) ? 'unknown' : 'stalled' }));
}

/** `down`: the cables that stop working. `fenced`: the nodes that are reset while others keep quorum. */
export function storageImpact(
  cluster: Cluster,
  failure: Failure,
  down: readonly Cable[],
  fenced: readonly string[],
): StorageImpact[] {
  const impacts = [
    ...failedStorages(cluster, failure),
    ...servedImpacts(cluster.inventory, failure, fenced),
    ...cableImpacts(cluster.inventory, down),
    ...cephImpacts(cluster, failure, down, fenced),
  ].filter(({ nodes }) => nodes.length > 0);
  return [...Map.groupBy(impacts, ({ id, state }) => `${id} ${state}`).values()].flatMap(
    ([first, ...alike]) =>
      first ? { ...first, nodes: [...first.nodes, ...alike.flatMap(({ nodes }) => nodes)] } : [],
  );
}
