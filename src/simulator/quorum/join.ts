/**
 * Totem join messages, with which nodes in the gather phase agree on a membership. Follows totemsrp in corosync 3.1.
 */
import { type CorosyncProcess, isSameRing } from './state.ts';

/** The part of a node's state its join messages carry and change. */
type Gatherer = Pick<CorosyncProcess, 'nodeId' | 'phase' | 'ring' | 'procList' | 'failedList' | 'agreedWith'>;

function union(a: readonly number[], b: readonly number[]): number[] {
  return [...new Set([...a, ...b])].sort((x, y) => x - y);
}

function isSubset(part: readonly number[], whole: readonly number[]): boolean {
  const isEqual = part.length === whole.length && part.every((nodeId, at) => nodeId === whole[at]);
  return isEqual || part.every((nodeId) => whole.includes(nodeId));
}

/** The ids of the nodes that are known and not marked as failed, in ascending order. */
export function candidatesOf({ procList, failedList }: Gatherer): number[] {
  return procList.filter((nodeId) => !failedList.includes(nodeId));
}

/** The candidates that have not yet sent the same lists as this node. */
export function unconfirmedCandidates(own: Gatherer): number[] {
  return candidatesOf(own).filter((nodeId) => nodeId !== own.nodeId && !own.agreedWith.includes(nodeId));
}

/** Enters the gather phase, merging `learned` into the node's lists. Earlier agreements are discarded. */
export function enterGather(
  own: Gatherer,
  learned: { readonly present?: readonly number[]; readonly failed?: readonly number[] } = {},
): void {
  own.procList = union(own.procList, [own.nodeId, ...(learned.present ?? [])]);
  own.failedList = union(own.failedList, learned.failed ?? []);
  own.agreedWith = [];
  own.phase = 'gather';
}

/** Whether a join message has new information and comes from a node that is not marked as failed. */
function hasNewInformation(own: Gatherer, from: Gatherer): boolean {
  const isKnown = isSubset(from.procList, own.procList) && isSubset(from.failedList, own.failedList);
  return !isKnown && !own.failedList.includes(from.nodeId);
}

/**
 * The nodes that a join message makes the receiver mark as failed. A sender that lists the receiver as failed is
 * marked in return. Otherwise its failed list is adopted only if it is in the same ring, so that existing rings stay
 * together.
 */
function failedBy(own: Gatherer, from: Gatherer): readonly number[] {
  if (from.failedList.includes(own.nodeId)) return [from.nodeId];
  return own.ring.members.includes(from.nodeId) ? from.failedList : [];
}

/**
 * Whether the receiver ignores a join message. An operational node ignores joins that list it as failed or that a
 * member sent before the current ring. During commit, all joins are ignored.
 */
function isIgnored(own: Gatherer, from: Gatherer): boolean {
  if (own.phase === 'gather') return false;
  if (own.phase === 'commit' || from.failedList.includes(own.nodeId)) return true;
  return own.ring.members.includes(from.nodeId) && from.ring.counter < own.ring.counter;
}

/**
 * Whether a node from another ring keeps sending a failed list that the receiver does not adopt. Each such message
 * restarts the receiver's consensus timeout.
 */
export function isHeldUpBy(own: Gatherer, from: Gatherer): boolean {
  if (own.phase !== 'gather' || !hasNewInformation(own, from)) return false;
  return isSubset(from.procList, own.procList) && isSubset(failedBy(own, from), own.failedList);
}

/** Handles a join message. Returns whether the receiver now has to send a new one itself. */
export function onJoinMessage(own: Gatherer, from: Gatherer): boolean {
  if (isIgnored(own, from) || isHeldUpBy(own, from)) return false;
  if (hasNewInformation(own, from)) {
    enterGather(own, { present: from.procList, failed: failedBy(own, from) });
    return true;
  }
  const isMember = own.phase === 'operational';
  if (isMember) enterGather(own);
  const hasNewlyAgreed =
    !own.agreedWith.includes(from.nodeId) &&
    isSubset(own.procList, from.procList) &&
    isSubset(own.failedList, from.failedList) &&
    isSubset(from.failedList, own.failedList);
  if (hasNewlyAgreed) own.agreedWith = union(own.agreedWith, [from.nodeId]);
  return isMember;
}

/**
 * Whether an operational node leaves its ring because of `from`: either traffic from another ring or a join that it
 * does not ignore.
 */
export function leavesRingBecauseOf(own: Gatherer, from: Gatherer): boolean {
  if (from.phase === 'operational') return !isSameRing(own.ring, from.ring);
  return from.phase === 'gather' && !isIgnored(own, from);
}
