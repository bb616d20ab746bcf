/**
 * The cluster log, a ring buffer in each pmxcfs. New entries go to all members, and the buffers are merged after a
 * membership change.
 */

import type { Context } from '../kernel/types.ts';
import { epochSecondsOf } from '../os/wall-clock.ts';
import { processGroupOf, type RunningPmxcfs, runningPmxcfs } from './cluster-status.ts';
import type { ClusterLogEntry, PmxcfsWorld } from './types.ts';

/** The maximum number of entries that a host keeps. The real ring buffer is limited by size instead (128 kB). */
const CLUSTER_LOG_MAX = 500;

/** A message for the cluster log. The node, time and sequence number are added when it is written. */
export interface ClusterLogLine {
  readonly tag: string;
  /** The syslog priority: 5 is notice, 6 is info. */
  readonly priority: number;
  /** The pid of the logging process. */
  readonly pid: number;
  readonly user: string;
  readonly message: string;
}

/**
 * The sort key for entries within one second: the low half of the 64-bit FNV-1a hash of the NUL-terminated node name.
 */
function nodeDigest(node: string): number {
  let hash = 0x84222325;
  for (const byte of [...new TextEncoder().encode(node), 0]) hash = Math.imul(hash ^ byte, 0x1b3);
  return hash;
}

/** Orders entries by second, node and uid (logger.c of pve-cluster). Returns 0 for the same entry. */
function compareEntries(world: PmxcfsWorld, a: ClusterLogEntry, b: ClusterLogEntry): number {
  const seconds = epochSecondsOf(world, a.loggedAtMs) - epochSecondsOf(world, b.loggedAtMs);
  const nodes = a.node === b.node ? 0 : (nodeDigest(a.node) - nodeDigest(b.node)) | 0;
  return seconds || nodes || a.uid - b.uid;
}

/** Creates an entry with the next uid. Uids restart at 1 with each pmxcfs process. */
export function createClusterLogEntry(
  running: RunningPmxcfs,
  nowMs: number,
  line: ClusterLogLine,
): ClusterLogEntry {
  running.process.clusterLogUid += 1;
  const uid = running.process.clusterLogUid;
  return { uid, loggedAtMs: nowMs, node: running.host, ...line };
}

/** Appends a line to the cluster log of every member of this host's group. It is dropped if pmxcfs is not running. */
export function writeClusterLog<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  line: ClusterLogLine,
): void {
  const origin = runningPmxcfs(ctx.world, host);
  if (origin === undefined) return;
  const entry = createClusterLogEntry(origin, ctx.nowMs, line);
  for (const member of processGroupOf(ctx.world, host)) {
    const log = runningPmxcfs(ctx.world, member)?.pmxcfs.clusterLog;
    log?.push(entry);
    if (log !== undefined && log.length > CLUSTER_LOG_MAX) log.shift();
  }
  ctx.emit('pmxcfs.cluster-log', { ...line }, host);
}

/** Gives each member the sorted, deduplicated union of all their logs, trimmed to the newest entries. */
export function mergeClusterLogs(world: PmxcfsWorld, group: readonly RunningPmxcfs[]): void {
  const all = group
    .flatMap(({ pmxcfs }) => pmxcfs.clusterLog)
    .sort((a, b) => compareEntries(world, a, b))
    .filter((entry, index, sorted) => {
      const before = sorted[index - 1];
      return before === undefined || compareEntries(world, before, entry) !== 0;
    })
    .slice(-CLUSTER_LOG_MAX);
  for (const { pmxcfs } of group) pmxcfs.clusterLog = [...all];
}
