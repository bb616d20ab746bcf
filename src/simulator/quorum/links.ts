/**
 * Simulates knet's link monitoring. Each node detects independently, after a delay, that a link to a peer has gone up
 * or down.
 */

import type { Context } from '../kernel/types.ts';
import type { CorosyncConfig } from './config-types.ts';
import {
  isUsable,
  linkKey,
  parseLinkKey,
  peerHost,
  type RunningCorosync,
  runningCorosyncOn,
  runningProcesses,
  workingLinks,
} from './paths.ts';
import type { KnetLink } from './state.ts';
import {
  type DelayRange,
  LINK_DOWN_AFTER_LEAVE,
  LINK_DOWN_WHILE_GATHERING,
  linkCrashDelay,
  linkCutDelay,
  linkStartDelay,
  linkUpDelay,
} from './timing.ts';
import type { QuorumWorld } from './types.ts';

/** The reason for rechecking links. It determines how quickly a change is detected. */
export type LinkCause = 'start' | 'leave' | 'crash' | 'network';

function delayMs(ctx: Context<QuorumWorld>, range: DelayRange): number {
  return ctx.randomInt('quorum.link', range[0], range[1]);
}

/**
 * The delay for detecting a dead link. A closed port is reported quickly; an unreachable peer is detected only by a
 * timeout.
 */
function linkDownDelay(
  ctx: Context<QuorumWorld>,
  own: RunningCorosync,
  key: string,
  cause: LinkCause,
): DelayRange {
  const { peerNodeId, linkNumber } = parseLinkKey(key);
  const host = peerHost(ctx.world, own, peerNodeId, linkNumber);
  const isHostUp = host !== undefined && ctx.world.hardware.hosts[host]?.power === 'on';
  if (!isHostUp || cause === 'network' || cause === 'start') return linkCutDelay(own.process.config);
  if (cause === 'leave') return LINK_DOWN_AFTER_LEAVE;
  const isGathering = own.process.phase === 'gather';
  return isGathering ? LINK_DOWN_WHILE_GATHERING : linkCrashDelay(own.process.config);
}

function recheckLink(
  ctx: Context<QuorumWorld>,
  own: RunningCorosync,
  key: string,
  isWorking: boolean,
  cause: LinkCause,
  sharedDelays: Map<string, number>,
): void {
  const link: KnetLink = own.process.links[key] ?? { isUp: false, upSinceMs: 0 };
  own.process.links[key] = link;
  if (link.isUp === isWorking) {
    ctx.cancel(link.pending?.timerId);
    delete link.pending;
    return;
  }
  if (link.pending?.isUp === isWorking) return;
  ctx.cancel(link.pending?.timerId);
  const { linkNumber } = parseLinkKey(key);
  const group = `${linkNumber}:${isWorking}`;
  const upDelay = cause === 'start' ? linkStartDelay : linkUpDelay;
  const range = isWorking ? upDelay(own.process.config) : linkDownDelay(ctx, own, key, cause);
  const waitMs = sharedDelays.get(group) ?? delayMs(ctx, range);
  sharedDelays.set(group, waitMs);
  const { host, process } = own;
  const timerId = ctx.schedule(waitMs, 'quorum.link', { host, pid: process.pid, link: key, isUp: isWorking });
  link.pending = { timerId, isUp: isWorking };
}

/** Removes the links that are no longer configured, without logging. */
function removeOtherLinks(ctx: Context<QuorumWorld>, own: RunningCorosync, kept: ReadonlySet<string>): void {
  for (const [key, link] of Object.entries(own.process.links)) {
    if (kept.has(key)) continue;
    ctx.cancel(link.pending?.timerId);
    delete own.process.links[key];
  }
}

/** Rechecks all links after a network or process change, and schedules each node's detection of the differences. */
export function recheckLinks(ctx: Context<QuorumWorld>, cause: LinkCause): void {
  const running = runningProcesses(ctx.world);
  for (const own of running) {
    const { nodeId, config } = own.process;
    const sharedDelays = new Map<string, number>();
    const kept = new Set<string>();
    for (const node of config.nodes) {
      if (node.nodeId === nodeId) continue;
      const peer = running.find((other) => other !== own && other.process.nodeId === node.nodeId);
      const working = peer === undefined ? [] : workingLinks(ctx.world, own, peer);
      for (const link of config.linkNumbers) {
        if (node.addresses[link] === undefined) continue;
        const key = linkKey(node.nodeId, link);
        kept.add(key);
        recheckLink(ctx, own, key, working.includes(link), cause, sharedDelays);
      }
    }
    removeOtherLinks(ctx, own, kept);
  }
}

/** The link that carries the traffic to a peer: the highest priority wins, then the lowest number. */
function bestLinkTo({ process }: RunningCorosync, peerNodeId: number, config = process.config) {
  const priorityOf = (link: number) => config.linkPriorities?.[link] ?? 1;
  const [bestLink] = config.linkNumbers
    .filter((link) => isUsable(process.links[linkKey(peerNodeId, link)]))
    .sort((a, b) => priorityOf(b) - priorityOf(a));
  return { bestLink, priority: priorityOf(bestLink ?? 0) };
}

/** After a reload: logs the peers whose best link is not what it was with the previous configuration. */
export function reportBestLinks(
  ctx: Context<QuorumWorld>,
  own: RunningCorosync,
  before: CorosyncConfig,
): void {
  for (const { nodeId: peerNodeId } of own.process.config.nodes) {
    const old = bestLinkTo(own, peerNodeId, before);
    const best = bestLinkTo(own, peerNodeId);
    if (old.bestLink === undefined || (best.bestLink === old.bestLink && best.priority === old.priority))
      continue;
    ctx.emit('quorum.best-link', { pid: own.process.pid, peerNodeId, ...best }, own.host);
  }
}

/**
 * Makes the links usable that were up but that knet had missed. It rescans all links whenever one changes, but still
 * misses those that came up at that same instant.
 */
function rescanLinks({ process }: RunningCorosync, changed: KnetLink, nowMs: number): void {
  if (!changed.isUp) delete changed.isOverlooked;
  for (const link of Object.values(process.links)) {
    if (link !== changed && link.isUp && link.upSinceMs < nowMs) delete link.isOverlooked;
  }
}

/** Applies and reports a detected link change. Returns false if the process or link no longer exists. */
export function applyLinkChange(
  ctx: Context<QuorumWorld>,
  payload: { host: string; pid: number; link: string; isUp: boolean },
): boolean {
  const own = runningCorosyncOn(ctx.world, payload.host);
  const link = own?.process.links[payload.link];
  if (own?.process.pid !== payload.pid || !link) return false;
  delete link.pending;
  link.isUp = payload.isUp;
  link.upSinceMs = ctx.nowMs;
  rescanLinks(own, link, ctx.nowMs);
  const { peerNodeId, linkNumber } = parseLinkKey(payload.link);
  const { pid } = own.process;
  const data = { pid, peerNodeId, linkNumber, ...bestLinkTo(own, peerNodeId) };
  ctx.emit(payload.isUp ? 'quorum.link-up' : 'quorum.link-down', data, payload.host);
  return true;
}
