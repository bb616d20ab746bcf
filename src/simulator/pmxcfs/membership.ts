/** Keeps pmxcfs in step with corosync: connection, quorum, group members and cluster information. */
import type { Context, SimEvent } from '../kernel/types.ts';
import { corosyncConfig, isQuorate as isRingQuorate, nodeName, shownRing } from '../quorum/views.ts';
import { knownProcessGroupOf, type RunningPmxcfs, runningPmxcfs } from './cluster-status.ts';
import { logPmxcfs, memberName, synchroniseGroup } from './synchronise.ts';
import type { PmxcfsWorld } from './types.ts';

/** Corosync announces a new membership to all nodes within a millisecond or two, and pmxcfs reacts just after that. */
const REFRESH_DELAY_MS = 3;
/**
 * The delay before the first reconnection attempt, and the interval of further ones (recorded: 0.75 to 0.8 s, 6.0 s).
 */
const FIRST_RETRY_MS = 780;
const RETRY_MS = 6000;

/** Schedules `refreshMemberships`. Requests are coalesced until it runs. */
export function requestRefresh<W extends PmxcfsWorld>(ctx: Context<W>): void {
  if (ctx.world.pmxcfs.isRefreshDue) return;
  ctx.world.pmxcfs.isRefreshDue = true;
  ctx.schedule(REFRESH_DELAY_MS, 'pmxcfs.refresh', {});
}

/** Requests a refresh, and records the corosync event as the cause of the resulting changes. */
export function onCorosyncEvent<W extends PmxcfsWorld>(ctx: Context<W>, { seq, host = '' }: SimEvent): void {
  ctx.world.pmxcfs.corosyncNews[host] = seq;
  requestRefresh(ctx);
}

function allRunning(world: PmxcfsWorld): RunningPmxcfs[] {
  return Object.keys(world.pmxcfs.hosts).flatMap((host) => runningPmxcfs(world, host) ?? []);
}

/**
 * Copies the cluster's name, configuration version and nodes from the running corosync. Every node requests a reload
 * after a change in /etc/pve, so a reload that changes nothing is ignored.
 */
export function updateClusterInfo<W extends PmxcfsWorld>(
  ctx: Context<W>,
  running: RunningPmxcfs,
  isReload: boolean,
): void {
  const config = corosyncConfig(ctx.world, running.host);
  if (config === undefined) return;
  const { clusterName: name, configVersion } = config;
  const nodes = config.nodes.map((node) => ({ name: node.name, nodeId: node.nodeId }));
  const known = running.process.cluster;
  const isKnown =
    known?.configVersion === configVersion && known.name === name && known.nodes.length === nodes.length;
  if (isReload && isKnown) return;
  running.process.cluster = { name, configVersion, nodes };
  running.process.clusterInfoVersion += 1;
  logPmxcfs(ctx, running, { kind: 'cluster-info', name, version: configVersion });
}

function disconnect<W extends PmxcfsWorld>(ctx: Context<W>, running: RunningPmxcfs): void {
  const { process, host } = running;
  process.isConnected = false;
  process.isQuorate = false;
  process.members = [];
  logPmxcfs(ctx, running, { kind: 'disconnected' });
  ctx.schedule(FIRST_RETRY_MS, 'pmxcfs.reconnect', { host, pid: process.pid, isFirst: true });
}

/** Connects to corosync. If it is not running, logs the failure and schedules a retry. */
export function tryToConnect<W extends PmxcfsWorld>(
  ctx: Context<W>,
  running: RunningPmxcfs,
  isFirst: boolean,
): void {
  const { process, host } = running;
  if (process.isConnected || !process.isClustered) return;
  if (shownRing(ctx.world, host) === undefined) {
    logPmxcfs(ctx, running, { kind: 'reconnect-failed', isFirst });
    ctx.schedule(RETRY_MS, 'pmxcfs.reconnect', { host, pid: process.pid, isFirst: false });
    return;
  }
  process.isConnected = true;
  updateClusterInfo(ctx, running, false);
  requestRefresh(ctx);
}

/** Updates one host from its corosync. Returns the group's members if they have changed. */
function refreshHost<W extends PmxcfsWorld>(ctx: Context<W>, running: RunningPmxcfs): string[] | undefined {
  const members = knownProcessGroupOf(ctx.world, running.host);
  const isNew = members.join() !== running.process.members.join();
  if (isNew) setMembers(ctx, running, members);
  learnAddresses(ctx.world, running);
  updateQuorum(ctx, running);
  if (isNew) finishWaitingWrites(ctx, running);
  return isNew ? members : undefined;
}

function updateQuorum<W extends PmxcfsWorld>(ctx: Context<W>, running: RunningPmxcfs): void {
  const isQuorate = isRingQuorate(ctx.world, running.host);
  if (isQuorate === running.process.isQuorate) return;
  running.process.isQuorate = isQuorate;
  if (isQuorate) running.process.failedWrites = 0;
  logPmxcfs(ctx, running, { kind: 'quorum', isQuorate });
}

/**
 * Records the addresses that members announce on joining. Each new or changed one increments the cluster info
 * version.
 */
function learnAddresses(world: PmxcfsWorld, { process }: RunningPmxcfs): void {
  for (const member of process.members) {
    const address = world.pmxcfs.hosts[member]?.process?.address;
    if (address === undefined || process.addresses[member] === address) continue;
    process.addresses[member] = address;
    process.clusterInfoVersion += 1;
  }
}

function setMembers<W extends PmxcfsWorld>(ctx: Context<W>, running: RunningPmxcfs, members: string[]): void {
  const { process } = running;
  const isFirst = process.members.length === 0;
  for (const member of process.members.filter((name) => !members.includes(name)))
    process.leftAtMs = { ...process.leftAtMs, [member]: ctx.nowMs };
  for (const member of members) delete process.leftAtMs?.[member];
  process.members = members;
  const ring = shownRing(ctx.world, running.host);
  process.onlineNodeIds = ring?.memberIds.filter((nodeId) => members.includes(nodeName(ring, nodeId))) ?? [];
  process.clusterInfoVersion += 1;
  const alone = isFirst ? 'up-to-date' : 'none';
  const names = members.flatMap((member) => {
    const other = runningPmxcfs(ctx.world, member);
    return other === undefined ? [] : [memberName(ctx.world, other)];
  });
  const sequel = members.length > 1 ? 'synchronisation' : alone;
  logPmxcfs(ctx, running, { kind: 'members', members: names, sequel });
}

/**
 * Completes the writes that waited for a new token. They proceed if there is quorum; otherwise they fail and the node
 * resynchronises.
 */
function finishWaitingWrites<W extends PmxcfsWorld>(ctx: Context<W>, running: RunningPmxcfs): void {
  const { process } = running;
  if (process.waitingWrites === 0) return;
  if (!process.isQuorate) {
    process.failedWrites += process.waitingWrites;
    logPmxcfs(ctx, running, { kind: 'write-without-quorum' });
  }
  process.waitingWrites = 0;
}

/** Runs `act` with the host's last unhandled corosync event, if any, as its cause. */
function withCorosyncCause<W extends PmxcfsWorld, T>(
  ctx: Context<W>,
  { host }: RunningPmxcfs,
  act: () => T,
): T {
  const { corosyncNews } = ctx.world.pmxcfs;
  const seq = corosyncNews[host];
  delete corosyncNews[host];
  return seq === undefined ? act() : ctx.because(seq, act);
}

/** Updates every host's connection, quorum and members from corosync, then synchronises the groups that changed. */
export function refreshMemberships<W extends PmxcfsWorld>(ctx: Context<W>): void {
  const { pmxcfs } = ctx.world;
  pmxcfs.isRefreshDue = false;
  for (const running of allRunning(ctx.world)) {
    if (running.process.isConnected && shownRing(ctx.world, running.host) === undefined)
      withCorosyncCause(ctx, running, () => disconnect(ctx, running));
  }
  const changedGroups = new Map<string, string[]>();
  for (const running of allRunning(ctx.world).filter(({ process }) => process.isConnected)) {
    const members = withCorosyncCause(ctx, running, () => refreshHost(ctx, running));
    if (members) changedGroups.set(members.join(), members);
  }
  for (const members of changedGroups.values()) synchroniseGroup(ctx, members);
}
