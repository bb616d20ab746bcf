/** Computes the impact of a failure on Ceph, external storage and local storage other than ZFS. */

import type { Cluster } from '../assumptions.ts';
import { hasOneServer, type Inventory, MULTIPATH_TYPES, type Node, type Storage } from '../inventory.ts';
import type { Cable } from '../simulated-copy/cabling.ts';
import { failedOsd } from '../simulated-copy/ceph-layout.ts';
import { isRead } from '../topics.ts';
import { cephImpact } from './ceph.ts';
import type { Failure, StorageImpact } from './types.ts';

/** Returns the nodes that certainly lose their cable to the storage, and the nodes that possibly do. */
function cutOffFrom({ id, type, nodes }: Storage, down: readonly Cable[]) {
  const own = down.filter(({ node }) => nodes?.includes(node) ?? true);
  const carrying = own.filter(({ storages, unplaced }) => storages.includes(id) && !unplaced?.includes(id));
  const certain = new Set(MULTIPATH_TYPES.includes(type) ? [] : carrying.map(({ node }) => node));
  const possible = [...carrying, ...own.filter(({ unplaced }) => unplaced?.includes(id))].map(
    ({ node }) => node,
  );
  return { certain: [...certain], possible: [...new Set(possible)].filter((node) => !certain.has(node)) };
}

/**
 * Returns the Ceph and external storages that guests use. If the pasted output does not show every guest's storages,
 * all enabled ones are included, except Proxmox Backup Server.
 */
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

/**
 * Returns the impact on storages whose server is a failed or fenced cluster node. For a fenced node the state is
 * unknown, because the pasted output does not show how soon it serves the storage again.
 */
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
    // HA may restart a server in a guest, but not necessarily before it gives up on that server's clients.
    const mayReturn = inventory.guests.some((guest) => guest.id === storage.serverGuest && guest.isHa);
    return [
      { id, nodes: clientsOf(inventory, storage), state: hasFailed && !mayReturn ? 'stalled' : 'unknown' },
    ];
  });
}

function hasLiveSparePath({ hasSparePath, deadPorts = [], uplinks = [] }: Node): boolean {
  return !!hasSparePath && deadPorts.every((port) => uplinks.some(({ ports }) => ports.includes(port)));
}

/**
 * Like `cutOffFrom`, but settles the paths to a SAN. A node keeps its access if the SAN is assumed to be redundant and
 * the node has a port for a second path, or the storage has no address, as with Fibre Channel.
 */
function cutOffWithMultipath({ inventory, assumptions }: Cluster, storage: Storage, down: readonly Cable[]) {
  const cut = cutOffFrom(storage, down);
  if (!MULTIPATH_TYPES.includes(storage.type)) return cut;
  const { hasRedundantStorage } = assumptions;
  if (storage.server === undefined) return hasRedundantStorage ? { certain: [], possible: [] } : cut;
  if (down.some(({ unplaced, isAssumed }) => isAssumed || unplaced?.includes(storage.id))) return cut;
  const hasSecondPath = (name: string) =>
    hasRedundantStorage && inventory.nodes.some((node) => node.name === name && hasLiveSparePath(node));
  return { certain: cut.possible.filter((name) => !hasSecondPath(name)), possible: [] };
}

function cableImpacts(cluster: Cluster, down: readonly Cable[]): StorageImpact[] {
  const { inventory } = cluster;
  return (down.length > 0 ? networkStorages(inventory) : []).flatMap((storage): StorageImpact[] => {
    const { certain, possible } = cutOffWithMultipath(cluster, storage, down);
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

/** Returns the impact of lost OSDs and nodes on Ceph storages, as seen by the nodes that still reach Ceph. */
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
  // A fenced node's OSDs return after its reboot, but the boot time is unknown.
  const possible = cuts.flatMap((cut) => cut.possible);
  const doubtful = [...fenced, ...possible];
  const temporary = (doubtful.length > 0 ? without([...gone, ...doubtful], true) : [])
    .filter(({ id }) => !lasting.some((impact) => impact.id === id))
    .map(
      (impact): StorageImpact =>
        impact.state === 'paused' && fenced.length > 0
          ? impact
          : { id: impact.id, nodes: impact.nodes, state: 'unknown' },
    );
  return [...lasting, ...temporary];
}

function failedStorages({ inventory }: Cluster, { kind, node, storages = [] }: Failure): StorageImpact[] {
  if (kind !== 'storage') return [];
  if (node !== undefined) return storages.map((id) => ({ id, nodes: [node], state: 'unknown' }));
  const nodes = inventory.nodes.filter(({ isOffline }) => !isOffline).map(({ name }) => name);
  const isCluster = (id: string) => inventory.storages.some((each) => each.id === id && !hasOneServer(each));
  return storages.map((id) => ({ id, nodes, state: isCluster(id) ? 'unknown' : 'stalled' }));
}

/**
 * Returns the storages that a failure affects, with one entry per storage and resulting state.
 * @param down The cables that stop working.
 * @param fenced The nodes that are reset while others keep quorum.
 */
export function storageImpact(
  cluster: Cluster,
  failure: Failure,
  down: readonly Cable[],
  fenced: readonly string[],
): StorageImpact[] {
  const impacts = [
    ...failedStorages(cluster, failure),
    ...servedImpacts(cluster.inventory, failure, fenced),
    ...cableImpacts(cluster, down),
    ...cephImpacts(cluster, failure, down, fenced),
  ].filter(({ nodes }) => nodes.length > 0);
  return [...Map.groupBy(impacts, ({ id, state }) => `${id} ${state}`).values()].flatMap(
    ([first, ...alike]) =>
      first ? { ...first, nodes: [...first.nodes, ...alike.flatMap(({ nodes }) => nodes)] } : [],
  );
}
