/**
 * Simulates corosync-qdevice, which reports its node's membership to qnetd and passes the resulting vote to
 * votequorum.
 */

import { findAddress } from '../hardware/reachability.ts';
import type { Context } from '../kernel/types.ts';
import { localText } from '../os/files/config-files.ts';
import { resolveName } from '../os/network/names.ts';
import { failStart } from '../os/unit-reports.ts';
import { checkConfig } from './config-check.ts';
import { canReachQnetd, qnetdHost, type RunningCorosync, runningCorosyncOn } from './paths.ts';
import { CERTIFICATES, deviceStartError, QNETD_PORT, trustsQnetd } from './qdevice-requirements.ts';
import { dropClient, receiveReport } from './qnetd.ts';
import type { QdeviceProcess } from './state.ts';
import { broadcastVoteInfo, finishSync } from './sync.ts';
import { DEVICE_CONNECT, DEVICE_LOST, DEVICE_REPORT, type DelayRange } from './timing.ts';
import type { QuorumWorld } from './types.ts';
import { ownNode, totalVotes } from './votequorum.ts';

const FIRST_PORT = 32_768;
const LAST_PORT = 60_999;
/** The polling interval while corosync is still starting. */
const WAIT_FOR_COROSYNC_MS = 200;

/** Draws a delay in milliseconds from a range, using the QDevice's random stream. */
export function drawDelayMs(ctx: Context<QuorumWorld>, range: DelayRange): number {
  return ctx.randomInt('quorum.device', range[0], range[1]);
}

/** The host of the configured qnetd, if qnetd is running there. */
function serverOf(world: QuorumWorld, host: string, qdevice: QdeviceProcess): string | undefined {
  if ((qdevice.device.port ?? QNETD_PORT) !== QNETD_PORT) return undefined;
  const server = qnetdHost(world, host, qdevice.device.host);
  return server !== undefined && world.quorum.qnetds[server] ? server : undefined;
}

/** Whether the configured qnetd is running and reachable. */
export function isServerReachable(world: QuorumWorld, host: string, qdevice: QdeviceProcess): boolean {
  return serverOf(world, host, qdevice) !== undefined && canReachQnetd(world, host, qdevice.device.host);
}

/** Starts corosync-qdevice, which then registers with votequorum and connects to qnetd. */
export function startQdevice(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const starting = ctx.world.quorum.corosync[host];
  const device = starting?.config.device;
  const error = device && deviceStartError(ctx.world, host, device);
  if (!device || error) {
    const lines = starting ? [error ?? "Can't read quorum.device.model cmap key."] : [];
    failStart(ctx, host, 'corosync-qdevice', lines);
    return;
  }
  ctx.world.quorum.qdevices[host] = {
    pid,
    device,
    isRegistered: false,
    connection: 'connecting',
    port: 0,
    ringCounter: 0,
    attemptedAtMs: 0,
    isUnanswered: false,
  };
  ctx.schedule(starting.isReady ? 0 : WAIT_FOR_COROSYNC_MS, 'quorum.device-start', { host, pid });
}

/** Registers the device once corosync is ready. It casts no vote until qnetd grants one. */
export function registerDevice(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const qdevice = ctx.world.quorum.qdevices[host];
  if (qdevice?.pid !== pid) return;
  const own = runningCorosyncOn(ctx.world, host);
  if (!own) {
    ctx.schedule(WAIT_FOR_COROSYNC_MS, 'quorum.device-start', { host, pid });
    return;
  }
  qdevice.isRegistered = true;
  qdevice.ringCounter = own.process.ring.counter;
  const node = ownNode(own.process.votequorum);
  node.isDeviceRegistered = true;
  node.isDeviceAlive = true;
  node.hasDeviceVote = false;
  ctx.emit('quorum.device-registered', { pid }, host);
  broadcastVoteInfo(ctx, own);
  scheduleConnect(ctx, host, qdevice, drawDelayMs(ctx, DEVICE_CONNECT));
}

/** Schedules a connection attempt, unless one is already scheduled. */
export function scheduleConnect(
  ctx: Context<QuorumWorld>,
  host: string,
  qdevice: QdeviceProcess,
  waitMs: number,
): void {
  if (qdevice.connectTimer !== undefined) return;
  qdevice.connectTimer = ctx.schedule(waitMs, 'quorum.device-connect', { host, pid: qdevice.pid });
}

/**
 * Attempts to connect to qnetd. After a failure, a retry is scheduled only when a later change finds qnetd reachable.
 */
export function connectDevice(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const qdevice = ctx.world.quorum.qdevices[host];
  if (qdevice?.pid !== pid || !qdevice.isRegistered) return;
  delete qdevice.connectTimer;
  const isReachable = isServerReachable(ctx.world, host, qdevice);
  if (isReachable && trustsQnetd(ctx.world, host, serverOf(ctx.world, host, qdevice) ?? '', qdevice.device)) {
    qdevice.connection = 'connected';
    qdevice.port = ctx.randomInt('quorum.port', FIRST_PORT, LAST_PORT);
    ctx.emit('quorum.device-connected', { pid }, host);
    sendReport(ctx, host, qdevice);
    return;
  }
  if (qdevice.connection === 'connecting') qdevice.attemptedAtMs = ctx.nowMs;
  qdevice.connection = 'failed';
  qdevice.isUnanswered = !canReachQnetd(ctx.world, host, qdevice.device.host);
  const reason = qdevice.isUnanswered ? 'timeout' : 'refused';
  ctx.emit('quorum.device-unreachable', { pid, reason: isReachable ? 'certificate' : reason }, host);
  castVote(ctx, host, false);
}

function sendReport(ctx: Context<QuorumWorld>, host: string, qdevice: QdeviceProcess): void {
  const own = runningCorosyncOn(ctx.world, host);
  const server = serverOf(ctx.world, host, qdevice);
  if (!own || server === undefined || !isServerReachable(ctx.world, host, qdevice)) return;
  const { nodeId, config, ring } = own.process;
  const network = findAddress(ctx.world, resolveName(ctx.world, host, qdevice.device.host) ?? '')?.nic
    .network;
  const nic = ctx.world.hardware.hosts[host]?.nics.find((candidate) => candidate.network === network);
  receiveReport(ctx, server, {
    host,
    nodeId,
    address: nic?.address ?? '',
    port: qdevice.port,
    configVersion: config.configVersion,
    configuredNodeIds: config.nodes.map((node) => node.nodeId).sort((a, b) => a - b),
    ring,
    clusterName: config.clusterName,
    device: qdevice.device,
  });
}

/** Schedules a report to qnetd after this node's membership or configuration has changed. */
export function scheduleReport(ctx: Context<QuorumWorld>, host: string): void {
  const qdevice = ctx.world.quorum.qdevices[host];
  if (!qdevice?.isRegistered) return;
  ctx.schedule(drawDelayMs(ctx, DEVICE_REPORT), 'quorum.device-report', { host, pid: qdevice.pid });
}

/**
 * Schedules a second report after the vote exchange if the algorithm is lms (last man standing). Only then have all
 * nodes of a partition reported the same membership.
 */
export function reportAgainForLms(ctx: Context<QuorumWorld>, host: string): void {
  if (ctx.world.quorum.qdevices[host]?.device.algorithm === 'lms') scheduleReport(ctx, host);
}

/**
 * Reports this node's membership to qnetd, or withdraws the vote if there is no connection. Does nothing while
 * corosync is already forming the next membership.
 */
export function reportToQnetd(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const qdevice = ctx.world.quorum.qdevices[host];
  const process = runningCorosyncOn(ctx.world, host)?.process;
  if (qdevice?.pid !== pid || process?.phase !== 'operational') return;
  qdevice.ringCounter = process.ring.counter;
  if (qdevice.connection === 'connected') sendReport(ctx, host, qdevice);
  else castVote(ctx, host, false);
}

/** Handles qnetd's answer for the ring with this counter. Answers for older rings are ignored. */
export function receiveAnswer(
  ctx: Context<QuorumWorld>,
  { host, pid, hasVote, counter }: { host: string; pid: number; hasVote: boolean; counter: number },
): void {
  const qdevice = ctx.world.quorum.qdevices[host];
  if (qdevice?.pid !== pid || qdevice.connection !== 'connected') return;
  if (!isServerReachable(ctx.world, host, qdevice)) return;
  if (runningCorosyncOn(ctx.world, host)?.process.ring.counter !== counter) return;
  castVote(ctx, host, hasVote);
}

function stopWaiting(ctx: Context<QuorumWorld>, own: RunningCorosync): void {
  own.process.isWaitingForDevice = false;
  ctx.cancel(own.process.deviceTimer);
  delete own.process.deviceTimer;
  if (own.process.isSyncing) finishSync(ctx, own);
}

/** Polls votequorum: marks the device as alive and sets whether it votes for this node's partition. */
function castVote(ctx: Context<QuorumWorld>, host: string, hasVote: boolean): void {
  const own = runningCorosyncOn(ctx.world, host);
  const qdevice = ctx.world.quorum.qdevices[host];
  if (!own || qdevice?.ringCounter !== own.process.ring.counter) return;
  const node = ownNode(own.process.votequorum);
  if (!node.isDeviceRegistered) return;
  const hasChanged = !node.isDeviceAlive || node.hasDeviceVote !== hasVote;
  node.isDeviceAlive = true;
  node.hasDeviceVote = hasVote;
  if (hasChanged) {
    const { pid, votequorum: vq } = own.process;
    ctx.emit('quorum.device-vote', { pid, hasVote, votes: totalVotes(vq), quorum: vq.quorum }, host);
    broadcastVoteInfo(ctx, own);
  }
  stopWaiting(ctx, own);
}

/** Marks the device as lost after it has not polled votequorum in time. */
export function onDeviceTimeout(ctx: Context<QuorumWorld>, host: string, pid: number): void {
  const own = runningCorosyncOn(ctx.world, host);
  if (own?.process.pid !== pid) return;
  const node = ownNode(own.process.votequorum);
  node.isDeviceAlive = false;
  node.hasDeviceVote = false;
  ctx.emit('quorum.device-lost', { pid }, host);
  broadcastVoteInfo(ctx, own);
  stopWaiting(ctx, own);
}

/**
 * Handles a lost connection to qnetd: withdraws the vote and retries after `retryMs`. If that fails, the reason is
 * logged.
 */
export function disconnectDevice(
  ctx: Context<QuorumWorld>,
  { host, pid, retryMs }: { host: string; pid: number; retryMs: number },
  reason: 'closed' | 'no-echo',
): void {
  const qdevice = ctx.world.quorum.qdevices[host];
  if (qdevice?.pid !== pid || qdevice.connection !== 'connected') return;
  ctx.cancel(qdevice.echoTimer);
  delete qdevice.echoTimer;
  qdevice.connection = 'connecting';
  ctx.emit('quorum.device-disconnected', { pid, reason }, host);
  castVote(ctx, host, false);
  scheduleConnect(ctx, host, qdevice, retryMs);
}

/**
 * Removes the process. With `isClean` it unregisters; otherwise votequorum times out later. qnetd sees the connection
 * close at once if the host is reachable, and times out if not.
 */
export function endQdevice(
  ctx: Context<QuorumWorld>,
  host: string,
  isClean: boolean,
): QdeviceProcess | undefined {
  const qdevice = ctx.world.quorum.qdevices[host];
  if (!qdevice) return undefined;
  ctx.cancel(qdevice.connectTimer);
  ctx.cancel(qdevice.echoTimer);
  delete ctx.world.quorum.qdevices[host];
  const own = runningCorosyncOn(ctx.world, host);
  if (own && isClean) unregister(ctx, own);
  if (own && !isClean) startDeviceTimeout(ctx, own);
  const server = qnetdHost(ctx.world, host, qdevice.device.host);
  if (server !== undefined && canReachQnetd(ctx.world, host, qdevice.device.host)) {
    for (const [name, cluster] of Object.entries(ctx.world.quorum.qnetds[server]?.clusters ?? {})) {
      const client = Object.values(cluster.clients).find((candidate) => candidate.host === host);
      if (client) dropClient(ctx, server, name, client.nodeId, false);
    }
  }
  return qdevice;
}

/**
 * `pvecm qdevice remove` deletes the configuration and the certificates before it stops the client. The QDevice's row
 * then stays, without votes, until corosync restarts.
 */
function unregister(ctx: Context<QuorumWorld>, own: RunningCorosync): void {
  const node = ownNode(own.process.votequorum);
  const file = checkConfig(ctx.world, own.host);
  node.isDeviceRegistered &&=
    file.ok &&
    file.config.device === undefined &&
    localText(ctx.world, own.host, CERTIFICATES.trusted) === undefined;
  node.isDeviceAlive = false;
  node.hasDeviceVote = false;
  broadcastVoteInfo(ctx, own);
  stopWaiting(ctx, own);
}

function startDeviceTimeout(ctx: Context<QuorumWorld>, own: RunningCorosync): void {
  const payload = { host: own.host, pid: own.process.pid };
  ctx.cancel(own.process.deviceTimer);
  own.process.deviceTimer = ctx.schedule(drawDelayMs(ctx, DEVICE_LOST), 'quorum.device-silent', payload);
}
