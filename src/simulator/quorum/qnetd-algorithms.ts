/** The vote algorithms of corosync-qnetd 3.0, ffsplit and lms, as pure functions. */
import { type Ballot, isSameRing, type QnetdClient, type QnetdCluster, type Ring } from './state.ts';

function clientsOf(cluster: QnetdCluster): QnetdClient[] {
  return Object.values(cluster.clients);
}

function isSubset(part: readonly number[], whole: readonly number[]): boolean {
  return part.every((nodeId) => whole.includes(nodeId));
}

/** Do all connected nodes agree on the configured nodes, and those of one partition on their membership? */
export function isMembershipStable(cluster: QnetdCluster): boolean {
  const clients = clientsOf(cluster);
  return clients.every(
    (a) =>
      clients.every((b) => isSubset(a.configuredNodeIds, b.configuredNodeIds)) &&
      clients
        .filter((b) => a.ring.members.includes(b.nodeId))
        .every((b) => isSameRing(a.ring, b.ring) && isSubset(a.ring.members, b.ring.members)),
  );
}

/** The node whose partition wins a tie. */
function tieBreakerNode({ tieBreaker = 'lowest' }: QnetdCluster, nodeIds: readonly number[]): number {
  if (tieBreaker === 'lowest') return Math.min(...nodeIds);
  return tieBreaker === 'highest' ? Math.max(...nodeIds) : Number(tieBreaker);
}

/** Whether ffsplit prefers the partition of `client` to that of `best`. */
function isBetter(cluster: QnetdCluster, client: QnetdClient, best: QnetdClient | undefined): boolean {
  const configured = client.configuredNodeIds;
  const size = client.ring.members.length;
  const half = configured.length / 2;
  if (size !== half) return size > half;
  if (best === undefined) return true;
  const countConnected = (ring: Ring) => ring.members.filter((nodeId) => cluster.clients[nodeId]).length;
  const advantage = countConnected(client.ring) - countConnected(best.ring);
  if (advantage !== 0) return advantage > 0;
  const wasActive = cluster.quoratePartition.includes(client.nodeId);
  if (cluster.keepsActivePartition !== false && wasActive !== cluster.quoratePartition.includes(best.nodeId))
    return wasActive;
  return client.ring.members.includes(tieBreakerNode(cluster, configured));
}

/**
 * ffsplit (fifty-fifty split): returns the members of the partition that gets the vote. A partition with more than
 * half of the nodes wins. Between halves, the criteria are more nodes connected to qnetd, then having had the vote,
 * then the tie-breaker node. Empty if no partition has half of the nodes.
 */
export function ffsplitWinner(cluster: QnetdCluster): readonly number[] {
  let best: QnetdClient | undefined;
  for (const client of clientsOf(cluster)) if (isBetter(cluster, client, best)) best = client;
  return best?.ring.members ?? [];
}

interface Partition {
  readonly ring: Ring;
  readonly size: number;
}

function partitionsOf(clients: readonly QnetdClient[]): Partition[] {
  const partitions: Partition[] = [];
  for (const { ring } of clients) {
    if (partitions.some((partition) => isSameRing(partition.ring, ring))) continue;
    partitions.push({ ring, size: clients.filter((client) => isSameRing(client.ring, ring)).length });
  }
  return partitions;
}

/** Whether this client has no recorded decision yet while another partition already has the vote. */
function isNewcomer(clients: readonly QnetdClient[], client: QnetdClient): boolean {
  return (
    client.decided === undefined &&
    clients.some((other) => other.decided === 'ack' && !isSameRing(other.ring, client.ring))
  );
}

/**
 * lms (last man standing): the answer for one client. The partition with the most nodes connected to qnetd gets the
 * votes. In a tie they go to the tie-breaker node's partition, whatever its size. Returns `wait` while a node in the
 * client's ring, or one that still lists the client as a member, reports a different ring.
 */
export function lmsBallot(cluster: QnetdCluster, client: QnetdClient): Ballot {
  const clients = clientsOf(cluster);
  const mates = clients.filter(
    (other) => client.ring.members.includes(other.nodeId) || other.ring.members.includes(client.nodeId),
  );
  if (mates.some((mate) => !isSameRing(mate.ring, client.ring))) return 'wait';
  const partitions = partitionsOf(clients);
  if (partitions.length === 1) return 'ack';
  if (isNewcomer(clients, client)) return 'nack';
  const largest = Math.max(...partitions.map((partition) => partition.size));
  const leaders = partitions.filter((partition) => partition.size === largest);
  const [only] = leaders;
  if (leaders.length === 1 && only) return isSameRing(only.ring, client.ring) ? 'ack' : 'nack';
  const winner =
    cluster.clients[
      tieBreakerNode(
        cluster,
        clients.map(({ nodeId }) => nodeId),
      )
    ];
  return winner && isSameRing(winner.ring, client.ring) ? 'ack' : 'nack';
}
