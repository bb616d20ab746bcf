/** Reachability of Ceph daemons, given the current state of hosts, networks and disks. */
import { canReach, canReachAddress, findAddress } from '../hardware/reachability.ts';
import { isOsdRunning } from './osd-units.ts';
import type { CephCluster, CephWorld, Monitor, Osd } from './types.ts';

function isRunning(world: CephWorld, host: string): boolean {
  return world.os[host]?.boot === 'up';
}

function reachEachOther(world: CephWorld, a: Monitor, b: Monitor): boolean {
  return canReachAddress(world, a.host, b.address) && canReachAddress(world, b.host, a.address);
}

/** The hosts of the monitors that could form a quorum now, by rank; empty if no majority can reach each other. */
export function possibleQuorum(world: CephWorld, { monitors }: CephCluster): readonly string[] {
  const running = monitors.filter(({ host }) => isRunning(world, host));
  for (const first of running) {
    const group = [first];
    for (const other of running) {
      if (other !== first && group.every((member) => reachEachOther(world, member, other))) group.push(other);
    }
    if (group.length > monitors.length / 2) {
      return monitors.filter((monitor) => group.includes(monitor)).map(({ host }) => host);
    }
  }
  return [];
}

/** Whether `host` reaches a monitor on one of the hosts in `among`. */
function reachesMonitor(
  world: CephWorld,
  { monitors }: CephCluster,
  host: string,
  among: readonly string[],
): boolean {
  return monitors.some(
    (monitor) => among.includes(monitor.host) && canReachAddress(world, host, monitor.address),
  );
}

/** Whether this host can fetch maps: it reaches a monitor that is in the quorum and can stay in it. */
export function monitorsAnswer(world: CephWorld, cluster: CephCluster, host: string): boolean {
  const agreeing = possibleQuorum(world, cluster).filter((name) => cluster.quorum.includes(name));
  return reachesMonitor(world, cluster, host, agreeing);
}

/** Whether the OSD is running and reaches a monitor on one of the hosts in `among`. */
export function isOsdReachable(
  world: CephWorld,
  cluster: CephCluster,
  osd: Osd,
  among: readonly string[],
): boolean {
  if (!isRunning(world, osd.host) || !isOsdRunning(world, osd)) return false;
  return reachesMonitor(world, cluster, osd.host, among);
}

/** Whether two hosts reach each other over the monitors' network. */
export function canReachOverCeph(
  world: CephWorld,
  { monitors: [first] }: CephCluster,
  host: string,
  other: string,
): boolean {
  const network = first && findAddress(world, first.address)?.nic.network;
  return network !== undefined && canReach(world, host, other, network);
}

/**
 * Whether the OSD is running and reaches all other running OSDs. If so, it can keep serving clients without a
 * monitor.
 */
export function reachesPeers(world: CephWorld, cluster: CephCluster, osd: Osd): boolean {
  const runs = (one: Osd) => isRunning(world, one.host) && isOsdRunning(world, one);
  const peers = cluster.osds.filter((other) => other.isUp && runs(other));
  return runs(osd) && peers.every(({ host }) => canReachOverCeph(world, cluster, osd.host, host));
}

/**
 * Whether the OSD has exited on a host that is still reachable. Connections are then refused, which is detected at
 * once.
 */
export function refusesConnections(
  world: CephWorld,
  cluster: CephCluster,
  osd: Osd,
  among: readonly string[],
): boolean {
  const { host } = osd;
  return !isOsdRunning(world, osd) && isRunning(world, host) && reachesMonitor(world, cluster, host, among);
}

/** Filters `hosts` to those that are running and reach a monitor in the quorum. */
export function reachableHosts(
  world: CephWorld,
  cluster: CephCluster,
  hosts: readonly string[],
): readonly string[] {
  return hosts.filter(
    (host) => isRunning(world, host) && reachesMonitor(world, cluster, host, cluster.quorum),
  );
}
