/** Queries on hosts, quorum, guests, replication and HA, for use in demos and labs. */

import type { ShellWorld } from '#shell/types.ts';
import { findGuest } from '#simulator/guests/config.ts';
import { RULES, readLrmStatus, readText } from '#simulator/ha/live/files.ts';
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { compileRules } from '#simulator/ha/rules/compile.ts';
import { readRules } from '#simulator/ha/rules/parse.ts';
import { canReach, latencyMs } from '#simulator/hardware/reachability.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { corosyncConfig, linkViews, quorumView } from '#simulator/quorum/views.ts';
import { nextEvent, readCalendarEvent } from '#simulator/replication/calendar.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { DEFAULT_SCHEDULE } from '#simulator/replication/jobs.ts';
import { volumeSnapshots } from '#simulator/storage/snapshots.ts';
import { storageStatuses } from '#simulator/storage/status.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { poolStateName } from '#simulator/zfs/views/pool-tree.ts';

export { answersOn, isReplicated, isStartedByHa, memberCount } from '../../start/readiness.ts';

type World = Readonly<ShellWorld>;

/** Whether the host's operating system has finished booting. */
export function isUp(world: World, host: string): boolean {
  return world.os[host]?.boot === 'up';
}

/** Whether the host is powered off. False while it is still shutting down. */
export function isOff(world: World, host: string): boolean {
  return world.hardware.hosts[host]?.power === 'off';
}

/** Whether these hosts run the same version of Proxmox VE. */
export function haveSameVersion(world: World, ...hosts: readonly string[]): boolean {
  const versions = new Set(hosts.map((host) => world.os[host]?.pveVersion));
  return versions.size === 1 && !versions.has(undefined);
}

/** Whether the host is powered on but reaches no other host on any network. */
export function isCutOff(world: World, host: string): boolean {
  const { hosts, networks } = world.hardware;
  const others = Object.keys(hosts).filter((other) => other !== host);
  const canReachAny = Object.keys(networks).some((name) =>
    others.some((other) => canReach(world, host, other, name)),
  );
  return hosts[host]?.power === 'on' && !canReachAny;
}

/** The round-trip time on a network in milliseconds; undefined if the target is unreachable. */
export function roundTripMs(world: World, from: string, to: string, network: string): number | undefined {
  return canReach(world, from, to, network) ? 2 * latencyMs(world, network) : undefined;
}

export function hasPackage(world: World, host: string, name: string): boolean {
  return world.os[host]?.packages[name] !== undefined;
}

export function isRunning(world: World, host: string, unit: string): boolean {
  return isUnitActive(world, host, unit);
}

/** Whether the host runs Corosync and is configured for the cluster of this name. */
export function isInCluster(world: World, host: string, cluster: string): boolean {
  return isUnitActive(world, host, 'corosync') && corosyncConfig(world, host)?.clusterName === cluster;
}

/** Whether all these hosts run Corosync with the same cluster name. */
export function areInOneCluster(world: World, ...hosts: readonly string[]): boolean {
  const names = new Set(
    hosts.map((host) =>
      isUnitActive(world, host, 'corosync') ? corosyncConfig(world, host)?.clusterName : undefined,
    ),
  );
  return names.size === 1 && !names.has(undefined);
}

/** The addresses that the host's configuration gives it on its Corosync links. */
export function linkAddresses(world: World, host: string): readonly string[] {
  const node = corosyncConfig(world, host)?.nodes.find(({ name }) => name === host);
  return Object.values(node?.addresses ?? {});
}

/** Whether the host considers its partition quorate. */
export function isQuorate(world: World, host: string): boolean {
  return quorumView(world, host)?.isQuorate === true;
}

/** Votes as `pvecm status` of the host shows them: expected, present, and how many make a majority. */
export function votes(
  world: World,
  host: string,
): { expected: number; total: number; quorum: number } | undefined {
  const view = quorumView(world, host);
  return view && { expected: view.expectedVotes, total: view.totalVotes, quorum: view.quorum };
}

/** How many links to other nodes the host has up, counted over all peers. */
export function connectedLinks(world: World, host: string): number {
  return linkViews(world, host).filter((link) => link.isConnected).length;
}

/** Whether every member that the host sees has the QDevice's vote. */
export function hasDeviceVote(world: World, host: string): boolean {
  const members = quorumView(world, host)?.members ?? [];
  return members.length > 0 && members.every((member) => member.device?.isAlive && member.device.hasVote);
}

/** Whether the pool exists on the host and is ONLINE. */
export function isPoolHealthy(world: World, host: string, name: string): boolean {
  const pool = poolByName(world, host, name);
  return pool !== undefined && poolStateName(pool) === 'ONLINE';
}

export function isStorageActive(world: World, host: string, id: string): boolean {
  return storageStatuses(world, host).some(({ storage, state }) => storage.id === id && state === 'active');
}

/** Whether the guest's process is running on the host. */
export function runsOn(world: World, host: string, vmid: string): boolean {
  return world.guests.running[host]?.[vmid] !== undefined;
}

/** Seconds since a replication job's last successful run began; undefined if there was none. */
export function secondsSinceSync(world: World, host: string, id: string): number | undefined {
  const lastSync = localJobs(world, host).find(({ job }) => job.id === id)?.state.last_sync;
  return lastSync ? epochSecondsOf(world, world.kernel.nowMs) - lastSync : undefined;
}

/** The scheduled interval of a replication job on this host, in seconds; undefined if there is no such job. */
export function replicationIntervalS(world: World, host: string, id: string): number | undefined {
  const job = localJobs(world, host).find((local) => local.job.id === id)?.job;
  const event = job && readCalendarEvent(job.schedule ?? DEFAULT_SCHEDULE);
  if (!event || 'problem' in event) return undefined;
  const first = nextEvent(event, 0) ?? 0;
  return (nextEvent(event, first) ?? first) - first;
}

/** Whether all these hosts have the same newest snapshot of a volume. */
export function haveSameSnapshot(world: World, volume: string, ...hosts: readonly string[]): boolean {
  const newest = new Set(hosts.map((host) => volumeSnapshots(world, host, volume).at(-1)?.guid));
  return newest.size === 1 && !newest.has(undefined);
}

/** Whether the host's local resource manager holds its lock. Only then is its watchdog armed. */
export function isLrmActive(world: World, host: string): boolean {
  return readLrmStatus(world, host, host)?.state === 'active';
}

/** Whether failback is disabled for all these services, so that they stay put when a preferred node returns. */
export function staysAway(world: World, host: string, ...sids: readonly string[]): boolean {
  const resources = resourcesOf(world, host);
  return sids.every((id) =>
    resources.some(({ sid, properties }) => sid === id && properties.failback === '0'),
  );
}

/** Whether the HA rules prefer `node` for this service but allow another node when it is down. */
export function prefersNode(world: World, seenBy: string, sid: string, node: string): boolean {
  const rules = readRules(readText(world, seenBy, RULES) ?? '');
  const members = corosyncConfig(world, seenBy)?.nodes.map(({ name }) => name) ?? [];
  const affinity = compileRules(rules, members).compiled.nodeAffinity[sid];
  const { [node]: wanted, ...others } = affinity?.nodes ?? {};
  const priorities = Object.values(others);
  const hasFallback = affinity?.isStrict === false || priorities.length > 0;
  return wanted !== undefined && priorities.every((priority) => priority < wanted) && hasFallback;
}

/** The node that owns a guest, as seen from `seenBy`. */
export function guestNode(world: World, seenBy: string, vmid: string): string | undefined {
  return findGuest(world, seenBy, vmid)?.node;
}
