/**
 * Queries on a host's pmxcfs: whether it is mounted and writable, and the membership it gets from corosync (quorum,
 * cmap, cpg).
 */
import { isRootFull } from '../os/files/local-space.ts';
import { isQuorate, nodeName, type ShownRing, shownRing } from '../quorum/views.ts';
import type { PmxcfsHost, PmxcfsProcess, PmxcfsWorld } from './types.ts';

export interface RunningPmxcfs {
  readonly host: string;
  readonly pmxcfs: PmxcfsHost;
  readonly process: PmxcfsProcess;
}

/** Returns a host's pmxcfs, or undefined while pve-cluster is not running. */
export function runningPmxcfs(world: PmxcfsWorld, host: string): RunningPmxcfs | undefined {
  const pmxcfs = world.pmxcfs.hosts[host];
  return pmxcfs?.process === undefined ? undefined : { host, pmxcfs, process: pmxcfs.process };
}

/** Is the cluster file system mounted on this host? Otherwise `/etc/pve` is an empty directory of the root disk. */
export function isMounted(world: PmxcfsWorld, host: string): boolean {
  return world.pmxcfs.hosts[host]?.process !== undefined;
}

/** The membership reported by this host's corosync, if pmxcfs is connected to it. */
function connectedRing(world: PmxcfsWorld, host: string): ShownRing | undefined {
  return runningPmxcfs(world, host)?.process.isConnected === true ? shownRing(world, host) : undefined;
}

/** Whether pmxcfs reports quorum, as it always does on a standalone node. */
export function hasQuorum(world: PmxcfsWorld, host: string): boolean {
  const process = world.pmxcfs.hosts[host]?.process;
  if (process === undefined) return false;
  return !process.isClustered || (process.isConnected && isQuorate(world, host));
}

/**
 * The error of a write that the database cannot store. It is EIO, except that a node which has already left its
 * cluster's group cannot even send the write (`dcdb_send_fuse_message`).
 */
export function databaseErrorOf(world: PmxcfsWorld, host: string): 'EIO' | 'EBUSY' | undefined {
  const process = world.pmxcfs.hosts[host]?.process;
  if (process?.hasDatabaseFailed) return process.isClustered ? 'EBUSY' : 'EIO';
  return isRootFull(world, host) ? 'EIO' : undefined;
}

/** Whether `/etc/pve` is writable, which needs quorum and a working database. */
export function isWritable(world: PmxcfsWorld, host: string): boolean {
  return hasQuorum(world, host) && databaseErrorOf(world, host) === undefined;
}

/** The system's message for a write to an `/etc/pve` that is not writable. */
export function writeErrorText(world: PmxcfsWorld, host: string): string {
  if (!hasQuorum(world, host)) return 'Permission denied';
  return databaseErrorOf(world, host) === 'EIO' ? 'Input/output error' : 'Device or resource busy';
}

/** The error of `cfs_lock` while `/etc/pve` is not writable. */
export function lockErrorText(world: PmxcfsWorld, host: string, lock: string): string {
  return `cfs-lock '${lock}' error: ${hasQuorum(world, host) ? 'got lock request timeout' : 'no quorum!'}`;
}

function isSameRing({ ringId: a }: ShownRing, { ringId: b }: ShownRing): boolean {
  return a.lowestNodeId === b.lowestNodeId && a.counter === b.counter;
}

/** Node id of a member by its name in the configuration; undefined when no member has that name. */
function memberIdOf(ring: ShownRing, name: string): number | undefined {
  return ring.memberIds.find((nodeId) => nodeName(ring, nodeId) === name);
}

function hasMember(ring: ShownRing, nodeId: number, name: string): boolean {
  return ring.memberIds.includes(nodeId) && nodeName(ring, nodeId) === name;
}

/**
 * The hosts now in this host's pmxcfs process group, ordered by node id; only the host itself if it is not connected.
 * Rings of two clusters may have the same id, so members are also matched by name.
 */
export function processGroupOf(world: PmxcfsWorld, host: string): string[] {
  const own = connectedRing(world, host);
  if (own === undefined) return [host];
  const members: { name: string; nodeId: number }[] = [];
  for (const name of Object.keys(world.pmxcfs.hosts)) {
    const ring = connectedRing(world, name);
    if (ring === undefined || !isSameRing(own, ring)) continue;
    if (hasMember(own, ring.nodeId, name)) members.push({ name, nodeId: ring.nodeId });
  }
  return members.sort((a, b) => a.nodeId - b.nodeId).map(({ name }) => name);
}

/**
 * The process group as this host's pmxcfs sees it. A member whose pmxcfs exits while its corosync runs leaves at
 * once. One whose corosync or host is gone stays until this host's corosync has formed a membership without it.
 */
export function knownProcessGroupOf(world: PmxcfsWorld, host: string): string[] {
  const own = connectedRing(world, host);
  const before = runningPmxcfs(world, host)?.process.members ?? [];
  const live = processGroupOf(world, host);
  if (own === undefined) return live;
  const silent = before.filter((name) => {
    const ring = shownRing(world, name);
    const isInRing = memberIdOf(own, name) !== undefined;
    return isInRing && !live.includes(name) && !(ring !== undefined && isSameRing(own, ring));
  });
  const order = (name: string) => memberIdOf(own, name) ?? 0;
  return [...live, ...silent].sort((a, b) => order(a) - order(b));
}

/** This host's corosync node id; 0 if corosync is not running. */
export function nodeIdOf(world: PmxcfsWorld, host: string): number {
  return shownRing(world, host)?.nodeId ?? 0;
}
