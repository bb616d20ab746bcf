/** The lifecycle of the corosync process: start, join, clean shutdown and crash. */

import type { Context } from '../kernel/types.ts';
import { putFile } from '../os/files/put-file.ts';
import { reportIgnored } from '../os/unit-reports.ts';
import { endUnit, failUnit } from '../os/units.ts';
import type { ConfigCheck } from './config-check.ts';
import { type ConfigRefusal, checkConfig, checkServices } from './config-check.ts';
import { ignoredCorosyncSettings } from './config-keys.ts';
import { type LinkCause, recheckLinks } from './links.ts';
import { exchangeJoins, onLeaveMessage } from './membership.ts';
import { type RunningCorosync, runningCorosyncOn } from './paths.ts';
import { ringPeers } from './rings.ts';
import type { CorosyncProcess } from './state.ts';
import { START_UP_DELAY } from './timing.ts';
import { cancelProcessTimers, recheckRings } from './token.ts';
import type { CorosyncConfig, QuorumWorld } from './types.ts';
import { startVotequorum } from './vote-settings.ts';

/** Rechecks links and rings after a network or process change. */
export function recheckConnectivity(ctx: Context<QuorumWorld>, cause: LinkCause): void {
  recheckLinks(ctx, cause);
  recheckRings(ctx);
}

function rejectStart(ctx: Context<QuorumWorld>, host: string, pid: number, refusal: ConfigRefusal): void {
  const { error, status, isParserError, place, subsystem = 'MAIN' } = refusal;
  const end = `Corosync Cluster Engine exiting with status ${status} at ${place}.`;
  const lines = [
    {
      level: subsystem === 'MAIN' ? 'error' : 'crit',
      subsystem: isParserError ? '' : subsystem,
      text: error,
    },
  ];
  if (!isParserError) lines.push({ level: 'error', subsystem: 'MAIN', text: end });
  ctx.emit('quorum.start-refused', { pid, lines }, host);
  failUnit(ctx, host, 'corosync', 'exit-code', status);
}

function newProcess(nodeId: number, pid: number, config: CorosyncConfig, authkey: string): CorosyncProcess {
  const ring = { lowestNodeId: nodeId, counter: 0, members: [] };
  return {
    nodeId,
    pid,
    config,
    authkey,
    isReady: false,
    phase: 'gather',
    ring,
    procList: [nodeId],
    failedList: [],
    agreedWith: [],
    links: {},
    votequorum: startVotequorum(config, nodeId),
    isSyncing: false,
    isWaitingForDevice: false,
    shown: { ring, isQuorate: false },
    leaving: [],
    joinCounts: {},
  };
}

/** Runs all start-up checks. Returns the configuration or the first error. */
function prepare(world: QuorumWorld, host: string): ConfigCheck {
  const check = checkConfig(world, host);
  return (check.ok && checkServices(check.root, check.config)) || check;
}

/**
 * Starts corosync. It reads its configuration, and then either becomes ready after a short delay or exits with an
 * error.
 */
export function startCorosync(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const start = prepare(ctx.world, host);
  const version = (ctx.world.os[host]?.packages.corosync ?? '').replace(/-.*/, '');
  if (start.ok || !start.isParserError) ctx.emit('quorum.corosync-starting', { pid, version }, host);
  if (!start.ok) {
    rejectStart(ctx, host, pid, start);
    return;
  }
  ctx.world.quorum.corosync[host] = newProcess(start.nodeId, pid, start.config, start.authkey);
  reportIgnored(ctx, host, 'corosync', ignoredCorosyncSettings(start.root));
  putFile(ctx, host, `/var/lib/corosync/ringid_${start.nodeId}`, '');
  const readyMs = ctx.randomInt('quorum.start', START_UP_DELAY[0], START_UP_DELAY[1]);
  ctx.schedule(readyMs, 'quorum.ready', { host, pid });
}

/** Completes the start of corosync: the process forms a ring of its own and starts looking for other nodes. */
export function becomeReady(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const process = ctx.world.quorum.corosync[host];
  if (process?.pid !== pid) return;
  process.isReady = true;
  const { nodeId, config } = process;
  const counter = (ctx.world.quorum.ringCounters[host] ?? 0) + 1;
  process.ring = { lowestNodeId: nodeId, counter, members: [] };
  const own = config.nodes.find((node) => node.nodeId === nodeId);
  const links = Object.entries(own?.addresses ?? {}).map(([link, address]) => ({
    linkNumber: Number(link),
    address,
  }));
  const peers = config.nodes.map((node) => node.nodeId).filter((id) => id !== nodeId);
  ctx.emit('quorum.corosync-ready', { pid, nodeId, links, peers }, host);
  exchangeJoins(ctx, [process]);
  recheckConnectivity(ctx, 'start');
}

function removeProcess(ctx: Context<QuorumWorld>, host: string): CorosyncProcess | undefined {
  const process = ctx.world.quorum.corosync[host];
  if (!process) return undefined;
  cancelProcessTimers(ctx, process);
  delete ctx.world.quorum.corosync[host];
  return process;
}

/** Stops corosync cleanly. Its leave message lets the other members continue without waiting for a timeout. */
export function leaveCluster(ctx: Context<QuorumWorld>, host: string): void {
  const own = runningCorosyncOn(ctx.world, host);
  const mates = own ? ringPeers(ctx.world, own) : [];
  const process = removeProcess(ctx, host);
  if (!process) return;
  const { pid, nodeId } = process;
  ctx.emit('quorum.corosync-ended', { pid, nodeId, reason: 'leave' }, host);
  onLeaveMessage(ctx, mates, nodeId);
  recheckConnectivity(ctx, 'leave');
}

/** Removes a crashed corosync. The other members notice only when the token times out. */
export function crashCorosync(ctx: Context<QuorumWorld>, host: string): void {
  const process = removeProcess(ctx, host);
  if (!process) return;
  ctx.emit('quorum.corosync-ended', { pid: process.pid, nodeId: process.nodeId, reason: 'crash' }, host);
  recheckConnectivity(ctx, 'crash');
}

/** Exits corosync if another member of its new ring has a higher `config_version`. */
export function exitIfConfigOutdated(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const own = runningCorosyncOn(ctx.world, host);
  if (own?.process.pid !== pid) return;
  const ownVersion = own.process.config.configVersion;
  const mates = ringPeers(ctx.world, own);
  const received = Math.max(
    ownVersion,
    ...mates.map((mate: RunningCorosync) => mate.process.config.configVersion),
  );
  if (received === ownVersion) return;
  const { nodeId } = own.process;
  removeProcess(ctx, host);
  const versions = { received, own: ownVersion };
  ctx.emit('quorum.corosync-ended', { pid, nodeId, reason: 'config-version', versions }, host);
  endUnit(ctx, host, 'corosync');
  onLeaveMessage(ctx, mates, nodeId);
  recheckConnectivity(ctx, 'leave');
}
