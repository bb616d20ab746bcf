/** Traces the token's path through a Totem ring, to check whether the ring is intact. */
import { areConnected, type RunningCorosync, runningProcesses } from './paths.ts';
import { isSameRing } from './state.ts';
import type { QuorumWorld } from './types.ts';

export function areInSameRing(a: RunningCorosync, b: RunningCorosync): boolean {
  return isSameRing(a.process.ring, b.process.ring);
}

/**
 * The nodes that the token visits, in node id order from `first`. `isComplete` means that it returns to `first`. Only
 * neighbours need a connection, because other members retransmit missed messages.
 */
export function walkRing(
  first: RunningCorosync,
  members: readonly number[],
  nodes: readonly RunningCorosync[],
  connected: (a: RunningCorosync, b: RunningCorosync) => boolean,
): { readonly path: readonly RunningCorosync[]; readonly isComplete: boolean } {
  const path = [first];
  let last = first;
  const at = members.indexOf(first.process.nodeId);
  for (const nodeId of [...members.slice(at + 1), ...members.slice(0, at)]) {
    const next = nodes.find((node) => node.process.nodeId === nodeId && connected(last, node));
    if (!next) return { path, isComplete: false };
    path.push(next);
    last = next;
  }
  return { path, isComplete: last === first || connected(last, first) };
}

/** Whether the token can circulate in this node's ring. A node that is forming a new membership does not forward it. */
export function isRingIntact(
  own: RunningCorosync,
  nodes: readonly RunningCorosync[],
  connected: (a: RunningCorosync, b: RunningCorosync) => boolean,
): boolean {
  if (own.process.phase !== 'operational') return false;
  const mates = nodes.filter((node) => node.process.phase === 'operational' && areInSameRing(node, own));
  return walkRing(own, own.process.ring.members, mates, connected).isComplete;
}

/** The other running members of a process's ring that receive its messages. */
export function ringPeers(world: QuorumWorld, own: RunningCorosync): RunningCorosync[] {
  const { ring, nodeId } = own.process;
  const mates = runningProcesses(world).filter(
    (other) =>
      other.process.nodeId !== nodeId &&
      areInSameRing(own, other) &&
      ring.members.includes(other.process.nodeId),
  );
  const connected = (a: RunningCorosync, b: RunningCorosync) => areConnected(world, a, b);
  return isRingIntact(own, mates, connected) ? mates : mates.filter((mate) => connected(own, mate));
}
