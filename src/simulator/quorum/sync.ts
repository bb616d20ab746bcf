/**
 * The synchronisation after a new membership: nodes exchange votes and wait for the QDevice, and then the new state
 * is published.
 */
import type { Context } from '../kernel/types.ts';
import { type RunningCorosync, runningCorosyncOn } from './paths.ts';
import { ringPeers } from './rings.ts';
import type { CorosyncProcess, Ring } from './state.ts';
import { DEVICE_SYNC_TIMEOUT_MS, VERSION_CHECK_MS } from './timing.ts';
import type { QuorumWorld } from './types.ts';
import {
  applyLastManStanding,
  enterRing,
  type NodeInfo,
  nodeInfo,
  ownNode,
  recalculate,
  receiveDeviceVotes,
  receiveNodeInfo,
  totalVotes,
} from './votequorum.ts';

interface VoteMessage {
  readonly info: NodeInfo;
  readonly deviceVotes: number;
}

function voteMessage({ process }: RunningCorosync): VoteMessage {
  return { info: nodeInfo(process.votequorum), deviceVotes: process.votequorum.deviceVotes };
}

function receive(process: CorosyncProcess, message: VoteMessage): void {
  receiveNodeInfo(process.votequorum, message.info);
  receiveDeviceVotes(process.votequorum, message.info.nodeId, message.deviceVotes);
}

/** Emits `quorum.gained` or `quorum.lost` and returns the event's `seq`. */
function emitQuorumChange(
  ctx: Context<QuorumWorld>,
  { host, process }: RunningCorosync,
  isSyncing: boolean,
): number {
  const { pid, shown, votequorum: vq } = process;
  const data = { pid, members: shown.ring.members, isSyncing, votes: totalVotes(vq), quorum: vq.quorum };
  return ctx.emit(vq.isQuorate ? 'quorum.gained' : 'quorum.lost', data, host);
}

/** Publishes a change of quorum, unless a synchronisation is in progress. */
export function publishQuorum(ctx: Context<QuorumWorld>, { host, process }: RunningCorosync): void {
  const { isQuorate } = process.votequorum;
  if (process.isSyncing || process.shown.isQuorate === isQuorate) return;
  process.shown.isQuorate = isQuorate;
  emitQuorumChange(ctx, { host, process }, false);
}

/** The reachable members of this node's ring, including itself, sorted by node id. */
export function reachableMembers(world: QuorumWorld, own: RunningCorosync): RunningCorosync[] {
  return [own, ...ringPeers(world, own)].sort((a, b) => a.process.nodeId - b.process.nodeId);
}

/** Sends a node's voting status to all members of its ring. */
export function broadcastVoteInfo(ctx: Context<QuorumWorld>, own: RunningCorosync): void {
  const message = voteMessage(own);
  for (const member of reachableMembers(ctx.world, own)) {
    receive(member.process, message);
    publishQuorum(ctx, member);
  }
}

function startLastManWindow(ctx: Context<QuorumWorld>, { host, process }: RunningCorosync): void {
  ctx.cancel(process.lastManStandingTimer);
  const { lastManStandingWindowMs } = process.votequorum;
  const payload = { host, pid: process.pid };
  process.lastManStandingTimer = ctx.schedule(lastManStandingWindowMs, 'quorum.last-man-standing', payload);
}

/** Ends the last-man-standing window and recalculates the expected votes. */
export function endLastManWindow(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const own = runningCorosyncOn(ctx.world, host);
  if (own?.process.pid !== pid) return;
  delete own.process.lastManStandingTimer;
  applyLastManStanding(own.process.votequorum);
  const { quorum } = own.process.votequorum;
  const { expectedVotes } = ownNode(own.process.votequorum);
  ctx.emit('quorum.expected-votes', { pid, expectedVotes, quorum }, host);
  publishQuorum(ctx, own);
}

function enter(ctx: Context<QuorumWorld>, own: RunningCorosync, ring: Ring): void {
  const { process, host } = own;
  const before = process.shown.ring.members;
  const previous = process.ring.members;
  const left = previous.filter((nodeId) => !ring.members.includes(nodeId));
  const joined = ring.members.filter((nodeId) => !previous.includes(nodeId) || before.length === 0);
  for (const nodeId of joined) process.joinCounts[nodeId] = (process.joinCounts[nodeId] ?? 0) + 1;
  const failed = left.filter((nodeId) => !process.leaving.includes(nodeId));
  process.leaving = [];
  process.ring = ring;
  process.isSyncing = true;
  if (enterRing(process.votequorum, ring.members)) startLastManWindow(ctx, own);
  const { isDeviceRegistered, isDeviceAlive } = ownNode(process.votequorum);
  process.isWaitingForDevice = isDeviceRegistered && isDeviceAlive;
  if (process.isWaitingForDevice) {
    ctx.cancel(process.deviceTimer);
    const payload = { host, pid: process.pid };
    process.deviceTimer = ctx.schedule(DEVICE_SYNC_TIMEOUT_MS, 'quorum.device-silent', payload);
  }
  const waitsForDevice = process.isWaitingForDevice;
  process.membershipSeq = ctx.emit(
    'quorum.membership',
    { pid: process.pid, ring, joined, left, failed, waitsForDevice },
    host,
  );
}

/** Starts the synchronisation of a new ring. Its nodes exchange their votes and wait for their QDevices. */
export function beginSync(ctx: Context<QuorumWorld>, group: readonly RunningCorosync[], ring: Ring): void {
  for (const own of group) enter(ctx, own, ring);
  const newest = Math.max(...group.map(({ process }) => process.config.configVersion));
  for (const { host, process } of group) {
    const { pid, config } = process;
    if (group.length === 1 || process.versionCheck === 'passed') continue;
    process.versionCheck = config.configVersion > 0 && config.configVersion < newest ? 'outdated' : 'passed';
    if (process.versionCheck === 'outdated') ctx.schedule(VERSION_CHECK_MS, 'quorum.outdated', { host, pid });
  }
  const messages = group.map(voteMessage);
  for (const message of messages) for (const { process } of group) receive(process, message);
  const [first] = group;
  if (first) finishSync(ctx, first);
}

function complete(ctx: Context<QuorumWorld>, own: RunningCorosync): void {
  const { process, host } = own;
  const { votequorum: vq, pid, ring } = process;
  recalculate(vq, false);
  process.isSyncing = false;
  const wasQuorate = process.shown.isQuorate;
  process.shown = { ring, isQuorate: vq.isQuorate };
  const { expectedVotes } = ownNode(vq);
  if (vq.isWaitingForAll)
    ctx.emit('quorum.waiting-for-all', { pid, votes: totalVotes(vq), expectedVotes }, host);
  const causeSeq = wasQuorate === vq.isQuorate ? process.membershipSeq : emitQuorumChange(ctx, own, true);
  const ringId = { lowestNodeId: ring.lowestNodeId, counter: ring.counter };
  const counted = { wasQuorate, isQuorate: vq.isQuorate, votes: totalVotes(vq), quorum: vq.quorum };
  ctx.because(causeSeq, () =>
    ctx.emit('quorum.synchronized', { pid, ringId, members: ring.members, ...counted }, host),
  );
}

/**
 * Completes the synchronisation for all members once none of them is waiting. It is abandoned if a member is already
 * forming the next membership, which starts its own.
 */
export function finishSync(ctx: Context<QuorumWorld>, own: RunningCorosync): void {
  const members = reachableMembers(ctx.world, own);
  if (members.some(({ process }) => process.phase !== 'operational')) return;
  if (members.length > 1 && members.some(({ process }) => process.versionCheck === 'outdated')) return;
  if (members.some(({ process }) => process.isWaitingForDevice)) return;
  for (const member of members) {
    if (member.process.isSyncing) ctx.because(member.process.membershipSeq, () => complete(ctx, member));
  }
}
