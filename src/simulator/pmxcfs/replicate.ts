/** Commits a change to /etc/pve, simultaneously on every replica in the writer's partition. */
import { cacheByTopology } from '../kernel/topology-cache.ts';
import type { Context } from '../kernel/types.ts';
import { nodeIdOf, processGroupOf, type RunningPmxcfs, runningPmxcfs } from './cluster-status.ts';
import { acceptCorosyncConf } from './corosync-conf.ts';
import { countFileChange, countReload, writeCountOf } from './counters.ts';
import { type Change, deleteEntry, isDirectory, isFirstVersion, moveEntry, putEntry } from './database.ts';
import { refreshMemberships } from './membership.ts';
import type { DatabaseEntry, PmxcfsWorld } from './types.ts';

const cachedProcessGroup = cacheByTopology((ctx: Context<PmxcfsWorld>, host): readonly RunningPmxcfs[] => {
  if (runningPmxcfs(ctx.world, host)?.process.hasDatabaseFailed) return [];
  return processGroupOf(ctx.world, host)
    .flatMap((member) => runningPmxcfs(ctx.world, member) ?? [])
    .filter(({ process }) => !process.hasDatabaseFailed);
});

function replicas<W extends PmxcfsWorld>(ctx: Context<W>, host: string): readonly RunningPmxcfs[] {
  if (ctx.world.pmxcfs.isRefreshDue) refreshMemberships(ctx);
  return cachedProcessGroup(ctx, host);
}

function changeBy<W extends PmxcfsWorld>(ctx: Context<W>, host: string): Change {
  return { writer: nodeIdOf(ctx.world, host), atMs: ctx.nowMs };
}

function announce<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  group: readonly RunningPmxcfs[],
  path: string,
) {
  ctx.emit('pmxcfs.changed', { path }, host);
  if (path !== 'corosync.conf') return;
  for (const member of group) acceptCorosyncConf(ctx, member.host);
}

/**
 * Writes or creates a file. `text` is the part written, and `content` the whole file afterwards. Returns the new
 * entry, which synchronised replicas share.
 */
export function commitFile<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  path: string,
  content: string,
  text: string,
): DatabaseEntry | undefined {
  const group = replicas(ctx, host);
  const change = changeBy(ctx, host);
  const writes = writeCountOf(path, text);
  let entry: DatabaseEntry | undefined;
  for (const { pmxcfs, process } of group) {
    const { database } = pmxcfs;
    entry = putEntry(database, path, 'file', content, change, entry);
    const isNew = isFirstVersion(entry);
    database.version += Math.max(0, writes + (isNew ? 0 : -1));
    if (isNew) countFileChange(process, path, 'created');
    for (let write = 0; write < writes; write++) countFileChange(process, path, 'written');
  }
  announce(ctx, host, group, path);
  return entry;
}

export function commitDirectory<W extends PmxcfsWorld>(ctx: Context<W>, host: string, path: string): void {
  const group = replicas(ctx, host);
  const change = changeBy(ctx, host);
  let entry: DatabaseEntry | undefined;
  for (const { pmxcfs } of group) entry = putEntry(pmxcfs.database, path, 'directory', '', change, entry);
  announce(ctx, host, group, path);
}

export function commitRemoval<W extends PmxcfsWorld>(ctx: Context<W>, host: string, path: string): void {
  const group = replicas(ctx, host);
  const change = changeBy(ctx, host);
  for (const { pmxcfs, process } of group) {
    const wasFile = !isDirectory(pmxcfs.database, path);
    deleteEntry(pmxcfs.database, path, change);
    if (wasFile) countFileChange(process, path, 'deleted');
  }
  announce(ctx, host, group, path);
}

export function commitMove<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  from: string,
  to: string,
): void {
  const group = replicas(ctx, host);
  const change = changeBy(ctx, host);
  for (const { pmxcfs, process } of group) {
    const wasDirectory = isDirectory(pmxcfs.database, from);
    moveEntry(pmxcfs.database, from, to, change);
    if (wasDirectory) {
      countReload(process, pmxcfs.database);
    } else {
      countFileChange(process, from, 'moved-away');
      countFileChange(process, to, 'moved-here');
    }
  }
  announce(ctx, host, group, from);
  announce(ctx, host, group, to);
}
