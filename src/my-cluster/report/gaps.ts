/** Lists the gaps in a report: things that could change the verdict but could not be checked. */

import type { Cluster } from '../assumptions.ts';
import type { Guest, InputIssue, Inventory, Node } from '../inventory.ts';
import { CLUSTER_TOPICS, type ClusterTopic, isRead, NODE_TOPICS, type NodeTopic } from '../topics.ts';
import type { Doubt, Row } from './types.ts';

export type Gap =
  | { readonly kind: 'cluster'; readonly topic: ClusterTopic }
  /** A group of nodes for which the same topics were not read. */
  | { readonly kind: 'nodes'; readonly nodes: readonly string[]; readonly topics: readonly NodeTopic[] }
  | { readonly kind: 'ambiguous'; readonly lines: readonly number[] }
  | { readonly kind: 'flaw'; readonly flaw: InputIssue }
  | { readonly kind: 'config' | 'backups' | 'replicas'; readonly guests: readonly Guest[] }
  /** Local storage whose underlying disks the pasted output does not show. */
  | { readonly kind: 'raid'; readonly storages: readonly string[]; readonly nodes: readonly string[] }
  /** Nodes for which the HA status does not show whether they can take over guests. */
  | { readonly kind: 'lrm'; readonly nodes: readonly string[] }
  /** Storages that the network configuration does not tie to a port. */
  | { readonly kind: 'unplaced'; readonly storages: readonly string[] }
  | { readonly kind: 'doubt'; readonly doubt: Doubt; readonly guests: readonly Guest[] }
  /** The number of failures whose effect on quorum, a pool or a storage is unknown. */
  | { readonly kind: 'rows'; readonly count: number }
  /** The user's assumptions override what was read. */
  | { readonly kind: 'whatIf' };

/**
 * Returns which topics the verdict needs, for the cluster and per node. A topic is unnecessary only if the pasted
 * output shows that it cannot matter.
 */
function neededTopics(inventory: Inventory) {
  const { nodes, guests, storages, pools } = inventory;
  const isCluster = nodes.length > 1;
  const mayHaveMore = !nodes.every((node) => isRead(node, 'guests'));
  const hasGuests = mayHaveMore || guests.length > 0;
  const listsHa = isRead(inventory, 'haResources') || isRead(inventory, 'haStatus');
  const hasHa = isCluster && (guests.some(({ isHa }) => isHa) || (hasGuests && !listsHa));
  const hasZfs = !isRead(inventory, 'storages') || storages.some(({ kind }) => kind === 'zfs');
  const hasReplication = isCluster && hasGuests && hasZfs;
  const cluster: Record<ClusterTopic, boolean> = {
    corosync: true,
    quorum: isCluster,
    haResources: false,
    haStatus: hasHa,
    haRules: hasHa,
    storages: true,
    replication: hasReplication,
    backups: hasGuests,
    ceph: inventory.ceph !== undefined || storages.some(({ kind }) => kind === 'ceph'),
  };
  const ofNode = (node: Node): Record<NodeTopic, boolean> => ({
    guests: true,
    pools: true,
    poolUsage: pools.some((pool) => pool.node === node.name && !pool.assumed),
    replicationStatus:
      guests.some((guest) => guest.node === node.name && guest.replicas.length > 0) ||
      (hasReplication && !isRead(inventory, 'replication')),
    network: isCluster,
    memory: hasHa,
  });
  return { cluster, ofNode };
}

function topicGaps(inventory: Inventory): Gap[] {
  const { cluster, ofNode } = neededTopics(inventory);
  const groups = new Map<string, { kind: 'nodes'; nodes: string[]; topics: NodeTopic[] }>();
  for (const node of inventory.nodes) {
    const needed = ofNode(node);
    const topics = NODE_TOPICS.filter((topic) => needed[topic] && !isRead(node, topic));
    const group = groups.get(topics.join()) ?? { kind: 'nodes', nodes: [], topics };
    group.nodes.push(node.name);
    if (topics.length > 0) groups.set(topics.join(), group);
  }
  const missing = CLUSTER_TOPICS.filter((topic) => cluster[topic] && !isRead(inventory, topic));
  return [...missing.map((topic): Gap => ({ kind: 'cluster', topic })), ...groups.values()];
}

function guestGaps(inventory: Inventory): Gap[] {
  const flawed = new Set(inventory.flaws?.map(({ guest }) => guest));
  const listsJobs = new Set(
    inventory.nodes.filter((node) => isRead(node, 'replicationStatus')).map(({ name }) => name),
  );
  const lists = {
    config: inventory.guests.filter(
      (guest) => !guest.isConfigRead && !guest.isStopped && !flawed.has(guest.id),
    ),
    backups: inventory.guests.filter(({ backups }) => backups === undefined && isRead(inventory, 'backups')),
    replicas: inventory.guests.filter(
      ({ node, replicas }) => listsJobs.has(node) && replicas.some(({ state }) => state === undefined),
    ),
  };
  return (['config', 'backups', 'replicas'] as const).flatMap((kind) =>
    lists[kind].length > 0 ? [{ kind, guests: lists[kind] }] : [],
  );
}

function lrmGaps({ nodes, guests }: Inventory): Gap[] {
  const names = nodes.filter(({ lrm }) => lrm === 'unknown').map(({ name }) => name);
  return names.length > 0 && guests.some(({ isHa }) => isHa) ? [{ kind: 'lrm', nodes: names }] : [];
}

const isLocalStorage = ({ failure }: Row) => failure.kind === 'storage' && failure.node !== undefined;

/** Returns the gaps for all outcomes that the failure table reports as unknown. */
function rowGaps({ guests }: Inventory, rows: readonly Row[]): Gap[] {
  const local = rows.filter(isLocalStorage).map(({ failure }) => failure);
  const others = rows.filter((row) => !isLocalStorage(row));
  const doubts = new Map<Doubt, Set<number>>();
  for (const { id, outcome } of others.flatMap((row) => row.guests))
    if (outcome.kind === 'unknown')
      doubts.set(outcome.doubt, (doubts.get(outcome.doubt) ?? new Set()).add(id));
  const count = others.filter(
    ({ impact }) =>
      impact.quorum === 'unknown' ||
      [...impact.pools, ...impact.storages].some(({ state }) => /^unknown$/i.test(state)),
  ).length;
  const storages = [...new Set(local.flatMap((failure) => failure.storages ?? []))];
  const nodes = [...new Set(local.flatMap((failure) => failure.node ?? []))];
  return [
    ...(local.length > 0 ? [{ kind: 'raid', storages, nodes } as const] : []),
    ...[...doubts].map(
      ([doubt, ids]): Gap => ({ kind: 'doubt', doubt, guests: guests.filter(({ id }) => ids.has(id)) }),
    ),
    ...(count > 0 ? [{ kind: 'rows', count } as const] : []),
  ];
}

function isWhatIf({ inventory, assumptions }: Cluster): boolean {
  return (
    inventory.nodes.length > 1 &&
    (assumptions.links !== (inventory.links ?? assumptions.links) ||
      assumptions.hasQdevice !== (inventory.hasQdevice ?? assumptions.hasQdevice))
  );
}

export function gapsOf(cluster: Cluster, rows: readonly Row[]): Gap[] {
  const { inventory } = cluster;
  const unplaced = [...new Set(inventory.nodes.flatMap(({ unplacedStorages = [] }) => unplacedStorages))];
  return [
    ...(isWhatIf(cluster) ? [{ kind: 'whatIf' } as const] : []),
    ...(inventory.flaws ?? []).map((flaw): Gap => ({ kind: 'flaw', flaw })),
    ...(inventory.ambiguousLines ? [{ kind: 'ambiguous', lines: inventory.ambiguousLines } as const] : []),
    ...topicGaps(inventory),
    ...lrmGaps(inventory),
    ...(unplaced.length > 0 ? [{ kind: 'unplaced', storages: unplaced } as const] : []),
    ...guestGaps(inventory),
    ...rowGaps(inventory, rows),
  ];
}
