/** The Totem membership protocol: nodes gather, reach consensus and form a ring, retrying as long as they disagree. */
import type { Context } from '../kernel/types.ts';
import {
  candidatesOf,
  enterGather,
  isHeldUpBy,
  leavesRingBecauseOf,
  onJoinMessage,
  unconfirmedCandidates,
} from './join.ts';
import {
  areConnected,
  type Connections,
  connectionsOf,
  type RunningCorosync,
  runningCorosyncOn,
  runningProcesses,
} from './paths.ts';
import { areInSameRing, ringPeers, walkRing } from './rings.ts';
import type { CorosyncProcess } from './state.ts';
import { beginSync } from './sync.ts';
import {
  consensusMs,
  type DelayRange,
  FOREIGN_RING_DELAY,
  JOIN_REPEAT,
  LEAVE_DELAY,
  MERGE_DELAY,
  tokenMs,
  tokenRetransmitDelay,
} from './timing.ts';
import { awaitToken, cancelRingTimers, recheckRings } from './token.ts';
import type { QuorumWorld } from './types.ts';

/** Each membership raises the counter of the ring by this much. */
const RING_STEP = 4;

/**
 * One instantaneous exchange of messages: the connectivity, the nodes that entered or re-entered gather, and those
 * that formed a ring.
 */
interface Exchange extends Connections {
  readonly gathering: Set<CorosyncProcess>;
  readonly formed: Set<CorosyncProcess>;
}

/** Delivers the join messages of all gathering nodes to their peers until nothing changes. */
function spreadJoins({ all, connected, gathering, formed }: Exchange): void {
  const broadcastJoin = (from: RunningCorosync): boolean => {
    const listeners = all.filter((to) => to !== from && !formed.has(to.process) && connected(from, to));
    const changed = listeners.filter((to) => onJoinMessage(to.process, from.process));
    for (const { process } of changed) gathering.add(process);
    return changed.length > 0;
  };
  let hasChanged = true;
  while (hasChanged) {
    const senders = all.filter(({ process }) => process.phase === 'gather');
    hasChanged = senders.map(broadcastJoin).includes(true);
  }
}

function nextCounter(ctx: Context<QuorumWorld>, group: readonly RunningCorosync[]): number {
  const { ringCounters } = ctx.world.quorum;
  const known = group.map(({ host, process }) => Math.max(process.ring.counter, ringCounters[host] ?? 0));
  const counter = Math.max(...known) + RING_STEP;
  for (const { host } of group) ringCounters[host] = counter;
  return counter;
}

function formRing(ctx: Context<QuorumWorld>, group: readonly RunningCorosync[]): void {
  const members = group.map(({ process }) => process.nodeId);
  const ring = { lowestNodeId: members[0] ?? 0, counter: nextCounter(ctx, group), members };
  for (const { process } of group) {
    cancelRingTimers(ctx, process);
    process.phase = 'operational';
    process.procList = members;
    process.failedList = [];
    process.agreedWith = [];
  }
  const failure = group.find(({ process }) => process.failureSeq !== undefined)?.process.failureSeq;
  for (const { process } of group) delete process.failureSeq;
  if (failure === undefined) beginSync(ctx, group, ring);
  else ctx.because(failure, () => beginSync(ctx, group, ring));
}

/**
 * Handles a commit token that cannot complete its round. The nodes that it reached retransmit it until the token
 * timeout. Returns whether it reached a new node.
 */
function holdCommitToken(ctx: Context<QuorumWorld>, path: readonly RunningCorosync[]): boolean {
  const reached = path.filter(({ process }) => process.phase === 'gather');
  if (reached.length > 0) nextCounter(ctx, path);
  for (const node of reached) {
    cancelRingTimers(ctx, node.process);
    node.process.phase = 'commit';
    awaitToken(ctx, node, 0);
  }
  return reached.length > 0;
}

function maySendCommitToken({ process }: RunningCorosync): boolean {
  const isLowest = candidatesOf(process)[0] === process.nodeId;
  const isAgreed = process.phase === 'gather' && unconfirmedCandidates(process).length === 0;
  return isLowest && (isAgreed || process.phase === 'commit');
}

/** The lowest node of each agreeing group sends the commit token. Returns whether that changed anything. */
function sendCommitTokens(ctx: Context<QuorumWorld>, { all, connected, formed }: Exchange): boolean {
  const send = (own: RunningCorosync): boolean => {
    const candidates = candidatesOf(own.process);
    const agreeing = all.filter(
      ({ process }) => process.phase !== 'operational' && candidatesOf(process).join() === candidates.join(),
    );
    const { path, isComplete } = walkRing(own, candidates, agreeing, connected);
    if (!isComplete) return holdCommitToken(ctx, path);
    formRing(ctx, path);
    for (const { process } of path) formed.add(process);
    return true;
  };
  return all.filter(maySendCommitToken).map(send).includes(true);
}

function awaitConsensus(ctx: Context<QuorumWorld>, { host, process }: RunningCorosync): void {
  cancelRingTimers(ctx, process);
  const waitMs = consensusMs(process.config);
  const timerId = ctx.schedule(waitMs, 'quorum.consensus', { host, pid: process.pid });
  process.consensus = { timerId, atMs: ctx.nowMs + waitMs };
}

/** Schedules a merge wherever a newly formed ring is in contact with nodes outside it. */
function scheduleMergesForNewRings(ctx: Context<QuorumWorld>, { all, connected, formed }: Exchange): void {
  for (const own of all) {
    const { host, process } = own;
    if (process.phase !== 'operational' || process.mergeTimer !== undefined) continue;
    const isDisturbed = all.some(
      (other) =>
        (formed.has(process) || formed.has(other.process)) &&
        other !== own &&
        connected(own, other) &&
        leavesRingBecauseOf(process, other.process),
    );
    if (!isDisturbed) continue;
    const waitMs = ctx.randomInt('quorum.merge', FOREIGN_RING_DELAY[0], FOREIGN_RING_DELAY[1]);
    process.mergeTimer = ctx.schedule(waitMs, 'quorum.merge', { host, pid: process.pid });
  }
}

/**
 * Exchanges joins and commit tokens until every node involved has formed a ring or is waiting for its consensus
 * timeout.
 */
export function exchangeJoins(ctx: Context<QuorumWorld>, gathering: readonly CorosyncProcess[]): void {
  const exchange: Exchange = {
    ...connectionsOf(ctx.world),
    gathering: new Set(gathering),
    formed: new Set(),
  };
  do spreadJoins(exchange);
  while (sendCommitTokens(ctx, exchange));
  for (const own of exchange.all) {
    if (own.process.phase === 'gather' && exchange.gathering.has(own.process)) awaitConsensus(ctx, own);
  }
  scheduleMergesForNewRings(ctx, exchange);
  recheckRings(ctx);
}

/** Handles the token timeout by entering the gather phase. */
export function onTokenTimeout(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const own = runningCorosyncOn(ctx.world, host);
  if (own?.process.pid !== pid) return;
  const { process } = own;
  delete process.tokenTimer;
  const { config, nodeId } = process;
  const peers = ringPeers(ctx.world, own);
  const isFirst = peers.every((mate) => mate.process.nodeId > nodeId);
  if (process.phase === 'operational' && isFirst) {
    const data = { pid, tokenMs: tokenMs(config), consensusMs: consensusMs(config) };
    const failureSeq = ctx.emit('quorum.processor-failed', data, host);
    for (const member of [own, ...peers]) member.process.failureSeq = failureSeq;
  }
  enterGather(process);
  exchangeJoins(ctx, [process]);
}

/**
 * Handles the consensus timeout: marks the nodes that have not agreed as failed. All nodes whose timeout has expired
 * do so together.
 */
export function onConsensusTimeout(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  if (runningCorosyncOn(ctx.world, host)?.process.pid !== pid) return;
  const { all, connected } = connectionsOf(ctx.world);
  const late = all.filter(({ process }) => (process.consensus?.atMs ?? ctx.nowMs + 1) <= ctx.nowMs);
  const isHeldUp = (own: RunningCorosync): boolean =>
    all.some(
      (other) =>
        other.process.phase === 'gather' && connected(own, other) && isHeldUpBy(own.process, other.process),
    );
  const givenUp = late.map((own) => ({
    process: own.process,
    failed: isHeldUp(own) ? [] : unconfirmedCandidates(own.process),
  }));
  for (const { process, failed } of givenUp) enterGather(process, { failed });
  exchangeJoins(
    ctx,
    late.map(({ process }) => process),
  );
}

/** The delay until a newly reachable peer is noticed. It depends on which message either side is retransmitting. */
function discoveryDelay(own: RunningCorosync, others: readonly RunningCorosync[]): DelayRange {
  const phases = [own, ...others].map(({ process }) => process.phase);
  if (phases.includes('commit')) return tokenRetransmitDelay(own.process.config);
  return own.process.phase === 'gather' ? JOIN_REPEAT : MERGE_DELAY;
}

/** After a link change, schedules a merge if this node reaches a peer that is not in a working ring with it. */
export function scheduleMerge(ctx: Context<QuorumWorld>, host: string): void {
  const own = runningCorosyncOn(ctx.world, host);
  if (!own || own.process.mergeTimer !== undefined) return;
  const isMember = own.process.phase === 'operational';
  const others = runningProcesses(ctx.world).filter(
    (other) =>
      other.host !== host && !(isMember && areInSameRing(own, other)) && areConnected(ctx.world, own, other),
  );
  if (others.length === 0) return;
  const [minMs, maxMs] = discoveryDelay(own, others);
  const waitMs = ctx.randomInt('quorum.merge', minMs, maxMs);
  own.process.mergeTimer = ctx.schedule(waitMs, 'quorum.merge', { host, pid: own.process.pid });
}

/** The reachable, operational nodes of other rings that are new to this node. */
function foreignNodesOf({ all, connected }: Connections, own: RunningCorosync): number[] {
  const { phase, procList } = own.process;
  return all
    .filter((other) => other.process.phase === 'operational' && !areInSameRing(own, other))
    .filter((other) => connected(own, other))
    .map((other) => other.process.nodeId)
    .filter((nodeId) => phase === 'operational' || !procList.includes(nodeId));
}

/**
 * Handles the merge timer: the node enters the gather phase if it has found another ring or a member has left, and
 * joins are exchanged.
 */
export function onMergeTimer(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const connections = connectionsOf(ctx.world);
  const own = connections.all.find((node) => node.host === host);
  if (own?.process.pid !== pid) return;
  const { process } = own;
  delete process.mergeTimer;
  const present = process.phase === 'commit' ? [] : foreignNodesOf(connections, own);
  const hasLeaver = process.phase !== 'commit' && process.leaving.length > 0;
  const hasNews = present.length > 0 || hasLeaver;
  if (hasNews) enterGather(process, { present });
  exchangeJoins(ctx, hasNews ? [process] : []);
}

/**
 * Handles a member's leave message. The others form a new membership almost at once, unless another node is
 * unresponsive.
 */
export function onLeaveMessage(
  ctx: Context<QuorumWorld>,
  peers: readonly RunningCorosync[],
  nodeId: number,
): void {
  const waitMs = ctx.randomInt('quorum.merge', LEAVE_DELAY[0], LEAVE_DELAY[1]);
  for (const { host, process } of peers) {
    const { pid } = process;
    process.leaving = [...process.leaving, nodeId];
    process.failedList = [...process.failedList, nodeId];
    ctx.emit('quorum.node-left', { pid, nodeId }, host);
    ctx.cancel(process.mergeTimer);
    process.mergeTimer = ctx.schedule(waitMs, 'quorum.merge', { host, pid });
  }
}
