/** Derives the real cluster's quorum from the simulated partitions and the pasted vote counts. */

import type { Cluster } from '../assumptions.ts';
import type { Inventory } from '../inventory.ts';
import type { FaultOutcome } from '../simulated-copy/lean.ts';
import { isRead } from '../topics.ts';
import type { Impact } from './types.ts';

function votesOf({ nodes }: Inventory, names?: readonly string[]): number {
  return nodes.reduce((sum, { name, votes }) => sum + (!names || names.includes(name) ? votes : 0), 0);
}

/**
 * Whether the inventory is known to list every node, because corosync's configuration or status was pasted. A known
 * link count or QDevice implies that, since only those outputs show them.
 */
function showsAllNodes(inventory: Inventory): boolean {
  const { links, hasQdevice } = inventory;
  return (
    isRead(inventory, 'corosync') ||
    isRead(inventory, 'quorum') ||
    links !== undefined ||
    hasQdevice !== undefined
  );
}

/** Whether more votes are missing than the offline nodes and a non-voting QDevice account for. */
function hasUnexplainedMissingVotes(inventory: Inventory): boolean {
  const { nodes, missingVotes = 0, isQdeviceSilent, isLms } = inventory;
  const offline = nodes.filter(({ isOffline }) => isOffline).map(({ name }) => name);
  const qdeviceVotes = isLms ? nodes.length - 1 : 1;
  const lacksQdeviceVote = isQdeviceSilent || nodes.some(({ lacksQdevice }) => lacksQdevice);
  return missingVotes > votesOf(inventory, offline) + (lacksQdeviceVote ? qdeviceVotes : 0);
}

function hasQuorum({ partitions }: FaultOutcome): boolean {
  return partitions.some(({ isQuorate }) => isQuorate);
}

function quorumOf(
  { inventory, assumptions }: Cluster,
  before: FaultOutcome,
  after: FaultOutcome,
): Impact['quorum'] {
  if (inventory.lacksQuorum) return 'lost';
  const sizes = ({ partitions }: FaultOutcome) => partitions.map(({ nodes }) => nodes.length).join();
  const isUnchanged = sizes(before) === sizes(after);
  // The real cluster has quorum with fewer votes than its configuration needs, as after `pvecm expected`.
  if (!hasQuorum(before) && isRead(inventory, 'quorum') && after.partitions.length > 0)
    return isUnchanged ? 'holds' : 'unknown';
  if (!isUnchanged && !showsAllNodes(inventory)) return 'unknown';
  const isTie = after.partitions.some(({ nodes }) => 2 * votesOf(inventory, nodes) === votesOf(inventory));
  const isOpen = {
    any: true,
    // A QDevice has to choose only between several partitions, and with `lms` between those of any size.
    tie: assumptions.hasQdevice
      ? after.partitions.length > 1 && (isTie || inventory.isLms)
      : isTie && inventory.autoTieBreaker,
    nextLoss: !hasQuorum(after) && inventory.nodes.some(({ isOffline }) => isOffline),
  };
  if (!isUnchanged && after.partitions.length > 0 && inventory.quorumDoubts?.some((doubt) => isOpen[doubt]))
    return 'unknown';
  if (hasQuorum(after)) return !isUnchanged && hasUnexplainedMissingVotes(inventory) ? 'unknown' : 'holds';
  return isTie && inventory.hasQdevice === undefined && !assumptions.hasQdevice ? 'unknown' : 'lost';
}

export function quorumImpact(
  cluster: Cluster,
  before: FaultOutcome,
  after: FaultOutcome,
): Pick<Impact, 'quorum' | 'withoutQuorum'> {
  const quorum = quorumOf(cluster, before, after);
  if (quorum === 'holds' && !hasQuorum(after)) return { quorum, withoutQuorum: [] };
  const without = after.partitions.flatMap(({ nodes, isQuorate }) =>
    isQuorate && quorum !== 'lost' ? [] : nodes,
  );
  const names = cluster.inventory.nodes.map(({ name }) => name);
  return { quorum, withoutQuorum: names.filter((name) => without.includes(name)) };
}
