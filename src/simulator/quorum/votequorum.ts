/**
 * One node's vote counting, as in votequorum of corosync 3.1: quorum, expected votes, wait_for_all, last_man_standing
 * and auto_tie_breaker.
 */
import type { TieBreaker, VoteNode, Votequorum } from './state.ts';

/** The message that a node sends to all members on a new membership or a change of its status. */
export interface NodeInfo extends Omit<VoteNode, 'isMember'> {
  readonly nodeId: number;
}

/** This node's own entry. */
export function ownNode(vq: Votequorum): VoteNode {
  const own = vq.nodes[vq.nodeId];
  if (!own) throw new Error(`Node ${vq.nodeId} does not know itself.`);
  return own;
}

function members(vq: Votequorum): VoteNode[] {
  return Object.values(vq.nodes).filter((node) => node.isMember);
}

function memberIds(vq: Votequorum): number[] {
  return Object.entries(vq.nodes).flatMap(([id, node]) => (node.isMember ? [Number(id)] : []));
}

/** Votes present as this node counts them: members, and the device while it votes for this node. */
export function totalVotes(vq: Votequorum): number {
  const ofNodes = members(vq).reduce((sum, node) => sum + node.votes, 0);
  return ofNodes + (ownNode(vq).hasDeviceVote ? vq.deviceVotes : 0);
}

/** The highest expected votes any member has. */
export function highestExpected(vq: Votequorum): number {
  return Math.max(0, ...members(vq).map((node) => node.expectedVotes));
}

/** The fewest votes that are more than half: two halves can never both have them. */
export function majorityOf(votes: number): number {
  return Math.floor(votes / 2) + 1;
}

/** Votes needed: more than half of the expected ones, and more than half of those present. */
export function calculateQuorum(vq: Votequorum, mayDecrease: boolean, expectedVotes?: number): number {
  const total = totalVotes(vq);
  const highest = expectedVotes ?? highestExpected(vq);
  const needed = Math.max(majorityOf(highest), majorityOf(total));
  const voters = members(vq).length + (ownNode(vq).hasDeviceVote ? 1 : 0);
  if (vq.twoNode && voters <= 2) return 1;
  return mayDecrease ? needed : Math.max(vq.quorum, needed);
}

function setMembersExpectedVotes(vq: Votequorum, expectedVotes: number): void {
  for (const node of members(vq)) node.expectedVotes = expectedVotes;
}

function tieBreakerIsHere(vq: Votequorum): boolean {
  const here = memberIds(vq);
  if (vq.tieBreaker === 'lowest') return vq.lowestNodeId !== undefined && here.includes(vq.lowestNodeId);
  if (vq.tieBreaker === 'highest') return vq.highestNodeId !== undefined && here.includes(vq.highestNodeId);
  if (vq.tieBreaker === 'none') return false;
  const first = vq.tieBreaker.findIndex((nodeId) => vq.ringMembers.includes(nodeId));
  if (first < 0) return false;
  return !vq.tieBreaker.slice(0, first).some((nodeId) => vq.previousRingMembers.includes(nodeId));
}

/**
 * Whether auto_tie_breaker makes this partition quorate: it has exactly half of the expected votes and contains the
 * tie-breaker node, and the other nodes cannot have quorum.
 */
function winsTie(vq: Votequorum, total: number): boolean {
  return (
    vq.tieBreaker !== 'none' &&
    total === Math.floor(ownNode(vq).expectedVotes / 2) &&
    vq.previousRingMembers.length - vq.ringMembers.length < vq.quorum &&
    tieBreakerIsHere(vq)
  );
}

function setWaiting(vq: Votequorum, isWaiting: boolean): void {
  if (!vq.waitForAll) return;
  vq.isWaitingForAll = isWaiting;
  ownNode(vq).isWaitingForAll = isWaiting;
}

function decide(vq: Votequorum): void {
  const own = ownNode(vq);
  const total = totalVotes(vq);
  if (vq.isWaitingForAll) {
    if (total !== own.expectedVotes) {
      vq.isQuorate = false;
      return;
    }
    setWaiting(vq, false);
  }
  const hasMajority = vq.quorum <= total;
  if (hasMajority) {
    const here = memberIds(vq);
    vq.lowestNodeId = Math.min(...here);
    vq.highestNodeId = Math.max(...here);
  }
  vq.isQuorate = hasMajority || winsTie(vq, total);
  own.isQuorate = vq.isQuorate;
  setWaiting(vq, !vq.isQuorate);
}

/**
 * Recalculates quorum. The expected votes are raised to at least the members' votes plus the device's configured
 * ones. `expectedVotes` overrides them for all members (last man standing).
 */
export function recalculate(vq: Votequorum, mayDecrease: boolean, expectedVotes?: number): void {
  const own = ownNode(vq);
  const possible = members(vq).reduce((sum, node) => sum + node.votes, vq.deviceVotes);
  if (possible > own.expectedVotes) own.expectedVotes = possible;
  vq.quorum = calculateQuorum(vq, mayDecrease, expectedVotes);
  if (expectedVotes !== undefined) setMembersExpectedVotes(vq, expectedVotes);
  decide(vq);
}

/** This node's current status message. */
export function nodeInfo(vq: Votequorum): NodeInfo {
  const { isMember: _, ...rest } = ownNode(vq);
  return { nodeId: vq.nodeId, ...rest };
}

/**
 * Handles a node's status message, including this node's own. An inquorate node adopts the expected votes of a
 * quorate sender.
 */
export function receiveNodeInfo(vq: Votequorum, info: NodeInfo): void {
  const { nodeId, expectedVotes, ...rest } = info;
  const own = ownNode(vq);
  const trustsSender = !vq.isQuorate && info.isQuorate;
  const node = vq.nodes[nodeId] ?? { ...rest, isMember: true, expectedVotes };
  Object.assign(node, rest, { isMember: true });
  vq.nodes[nodeId] = node;
  if (trustsSender) own.expectedVotes = expectedVotes;
  node.expectedVotes = info.isQuorate ? expectedVotes : own.expectedVotes;
  if (vq.lastManStanding && node.votes > 1) vq.lastManStanding = false;
  recalculate(vq, trustsSender);
  if (info.isQuorate && !info.isWaitingForAll) setWaiting(vq, false);
}

/** Handles a node's report of its device's configured votes. */
export function receiveDeviceVotes(vq: Votequorum, senderId: number, votes: number): void {
  const trustsSender = !vq.isQuorate && vq.nodes[senderId]?.isQuorate === true;
  vq.deviceVotes = trustsSender ? votes : Math.max(vq.deviceVotes, votes);
  recalculate(vq, false);
}

/** Sets the expected votes of all members, for a manual change or a reload. */
export function setExpected(vq: Votequorum, expectedVotes: number): void {
  setMembersExpectedVotes(vq, expectedVotes);
  recalculate(vq, true);
}

/** Applies a new membership and marks the nodes that left. Returns whether the last-man-standing window restarts. */
export function enterRing(vq: Votequorum, ringMembers: readonly number[]): boolean {
  const left = vq.ringMembers.filter((nodeId) => !ringMembers.includes(nodeId));
  for (const nodeId of left) {
    const node = vq.nodes[nodeId];
    if (node) node.isMember = false;
  }
  const count = ringMembers.length;
  const startsWindow =
    vq.lastManStanding &&
    ((count >= vq.quorum && left.length > 0) ||
      (count <= vq.quorum && vq.tieBreaker !== 'none' && lowestIsHere(vq)));
  vq.previousRingMembers = vq.ringMembers;
  vq.ringMembers = ringMembers;
  return startsWindow;
}

function lowestIsHere(vq: Votequorum): boolean {
  return vq.lowestNodeId !== undefined && vq.nodes[vq.lowestNodeId]?.isMember === true;
}

/**
 * Ends the last-man-standing window: a quorate partition lowers its expected votes to its remaining members and
 * device.
 */
export function applyLastManStanding(vq: Votequorum): void {
  if (!vq.isQuorate) return;
  recalculate(vq, true, members(vq).length + (vq.deviceVotes > 0 ? 1 : 0));
}

/** The effective tie breaker. It is disabled in a cluster with an odd number of votes, unless wait_for_all is set. */
export function usableTieBreaker(
  configured: TieBreaker,
  configuredVotes: number,
  waitForAll: boolean,
): TieBreaker {
  return configuredVotes % 2 === 1 && !waitForAll ? 'none' : configured;
}
