/** Starts and stops pmxcfs, the daemon of pve-cluster.service that mounts /etc/pve. */

import type { Context } from '../kernel/types.ts';
import { watchRootSpace } from '../os/space-check.ts';
import { reportIgnored } from '../os/unit-reports.ts';
import { createClusterLogEntry } from './cluster-log.ts';
import { isMounted, runningPmxcfs } from './cluster-status.ts';
import { acceptCorosyncConf, LOCAL_COROSYNC_CONF } from './corosync-conf.ts';
import { countReload } from './counters.ts';
import { emptyDatabase, entryAt, putEntry } from './database.ts';
import { resolveOwnName, shortHostname } from './host-address.ts';
import { requestRefresh, tryToConnect } from './membership.ts';
import { logPmxcfs } from './synchronise.ts';
import type { PmxcfsHost, PmxcfsProcess, PmxcfsWorld, StartRefusal } from './types.ts';

/**
 * Returns the host's pmxcfs state, creating its database on the first start. A new database imports the local
 * corosync.conf; an existing one never does (recorded on a real node).
 */
function openDatabase<W extends PmxcfsWorld>(ctx: Context<W>, host: string): PmxcfsHost {
  const known = ctx.world.pmxcfs.hosts[host];
  if (known !== undefined) return known;
  const database = emptyDatabase();
  const local = ctx.world.os[host]?.files[LOCAL_COROSYNC_CONF];
  if (local !== undefined)
    putEntry(database, 'corosync.conf', 'file', local.content, { writer: 0, atMs: ctx.nowMs });
  const opened: PmxcfsHost = { database, clusterLog: [] };
  ctx.world.pmxcfs.hosts[host] = opened;
  return opened;
}

function newProcess(pid: number, nowMs: number, isClustered: boolean, address: string): PmxcfsProcess {
  return {
    pid,
    address,
    startedAtMs: nowMs,
    filesSinceMs: nowMs,
    isClustered,
    isConnected: false,
    isQuorate: false,
    members: [],
    addresses: {},
    onlineNodeIds: [],
    clusterInfoVersion: 0,
    guestListVersion: 0,
    guestCounter: 0,
    guestVersions: {},
    fileVersions: {},
    syncEpoch: 0,
    waitingWrites: 0,
    failedWrites: 0,
    isDebugging: false,
    clusterLogUid: 0,
  };
}

function startRefusal(world: PmxcfsWorld, host: string): StartRefusal | undefined {
  if (resolveOwnName(world, host) === undefined)
    return { kind: 'unresolved', name: shortHostname(world, host) };
  if (isMounted(world, host)) return { kind: 'locked' };
  const hasFiles = Object.keys(world.os[host]?.files ?? {}).some((path) => path.startsWith('/etc/pve/'));
  return hasFiles ? { kind: 'mount-point-not-empty' } : undefined;
}

/**
 * Starts pmxcfs, which mounts /etc/pve and joins the cluster's process group if corosync is running. `isLocal` forces
 * local mode (`pmxcfs -l`). Returns false if it cannot start.
 */
export function startPmxcfs<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  pid: number,
  isLocal = false,
): boolean {
  const refusal = startRefusal(ctx.world, host);
  if (refusal) {
    ctx.emit('pmxcfs.logged', { pid, entry: refusal }, host);
    return false;
  }
  const name = shortHostname(ctx.world, host);
  if (name !== host) reportIgnored(ctx, host, 'pve-cluster', [`renaming node ${host} to ${name}`]);
  const pmxcfs = openDatabase(ctx, host);
  const hasConfig = (entryAt(pmxcfs.database, 'corosync.conf')?.content ?? '') !== '';
  const process = newProcess(pid, ctx.nowMs, hasConfig && !isLocal, resolveOwnName(ctx.world, host) ?? '');
  if (isLocal) process.isForcedLocal = true;
  pmxcfs.process = process;
  if (
    Object.keys(pmxcfs.database.entries).some((path) => path.endsWith('.conf') && path.startsWith('nodes/'))
  ) {
    countReload(process, pmxcfs.database);
  }
  const running = { host, pmxcfs, process };
  const line = { tag: 'cluster', priority: 6, pid, user: 'root', message: 'starting cluster log' };
  pmxcfs.clusterLog = [createClusterLogEntry(running, ctx.nowMs, line)];
  logPmxcfs(ctx, running, { kind: 'address', name, address: process.address });
  if (hasConfig && isLocal) logPmxcfs(ctx, running, { kind: 'forced-local' });
  ctx.emit('pmxcfs.started', { pid }, host);
  acceptCorosyncConf(ctx, host);
  tryToConnect(ctx, running, true);
  watchRootSpace(ctx, host);
  return true;
}

/** Stops pmxcfs, leaving /etc/pve empty. Only a clean stop is logged. */
export function stopPmxcfs<W extends PmxcfsWorld>(ctx: Context<W>, host: string, isClean: boolean): void {
  const running = runningPmxcfs(ctx.world, host);
  if (running === undefined) return;
  if (isClean) logPmxcfs(ctx, running, { kind: 'stopped' });
  delete running.pmxcfs.process;
  ctx.emit('pmxcfs.stopped', { pid: running.process.pid }, host);
  requestRefresh(ctx);
}

/** Discards a host's pmxcfs database, as joining a cluster does. pmxcfs must be stopped. */
export function discardDatabase<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  delete ctx.world.pmxcfs.hosts[host];
}
