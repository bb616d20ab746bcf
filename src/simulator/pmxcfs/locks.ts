/** Cluster-wide locks: directories below /etc/pve/priv/lock. */
import { intern } from '../kernel/memoize.ts';
import type { Context } from '../kernel/types.ts';
import { isWritable, nodeIdOf, processGroupOf, runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import { commitDirectory, commitRemoval } from './replicate.ts';
import type { PmxcfsWorld } from './types.ts';

/** A lock whose owner left without releasing it expires after this time (cfs-utils.c of pve-cluster). */
export const LOCK_LIFETIME_MS = 120_000;

const lockPath = intern((name) => `priv/lock/${name}`);

function ensureDirectories<W extends PmxcfsWorld>(ctx: Context<W>, host: string): void {
  for (const path of ['priv', 'priv/lock']) {
    if (entryAt(runningPmxcfs(ctx.world, host)?.pmxcfs.database, path) === undefined)
      commitDirectory(ctx, host, path);
  }
}

/**
 * The time from which a lock's expiry is counted; undefined if it is not held. Only the member with the lowest node
 * id expires locks, and it counts from no earlier than its own start or its last synchronisation from another node
 * (memdb.c, dcdb.c). A node that boots with old files therefore finds no expired locks in them.
 */
export function lockedSinceMs(world: PmxcfsWorld, host: string, name: string): number | undefined {
  const held = entryAt(runningPmxcfs(world, host)?.pmxcfs.database, lockPath(name));
  if (held === undefined) return undefined;
  const [lowest = host] = processGroupOf(world, host);
  return Math.max(held.modifiedAtMs, runningPmxcfs(world, lowest)?.process.filesSinceMs ?? 0);
}

/** When a lock that was last renewed at `renewedAtMs` expires: pmxcfs counts whole seconds and needs more than 120. */
export function lockExpiryMs(renewedAtMs: number): number {
  return (Math.floor(renewedAtMs / 1000) + 1) * 1000 + LOCK_LIFETIME_MS;
}

/**
 * The result of acquiring a lock. `abandonedAtMs` is the previous owner's last renewal, if the lock had to expire
 * first.
 */
export interface TakenLock {
  readonly abandonedAtMs?: number;
}

function removeIfExpired<W extends PmxcfsWorld>(ctx: Context<W>, host: string, name: string): void {
  const sinceMs = lockedSinceMs(ctx.world, host, name);
  if (sinceMs === undefined || ctx.nowMs < lockExpiryMs(sinceMs)) return;
  commitRemoval(ctx, host, lockPath(name));
  ctx.world.pmxcfs.expiredLocks = { ...ctx.world.pmxcfs.expiredLocks, [name]: sinceMs };
}

/**
 * One attempt to take a lock for `host`. It is `busy` while the directory exists. A failed attempt asks pmxcfs to remove
 * an expired lock, so only the next attempt succeeds (`get_pve_lock` in HA/Env/PVE2.pm, dcdb.c).
 */
export function acquireLock<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  name: string,
): TakenLock | 'busy' | 'no-quorum' {
  if (!isWritable(ctx.world, host)) return 'no-quorum';
  const held = entryAt(runningPmxcfs(ctx.world, host)?.pmxcfs.database, lockPath(name));
  if (held !== undefined) {
    // Most attempts meet a recently renewed lock; skip the membership lookup for them.
    if (ctx.nowMs >= lockExpiryMs(held.modifiedAtMs)) removeIfExpired(ctx, host, name);
    return 'busy';
  }
  ensureDirectories(ctx, host);
  commitDirectory(ctx, host, lockPath(name));
  const { expiredLocks = {} } = ctx.world.pmxcfs;
  const abandonedAtMs = expiredLocks[name];
  delete expiredLocks[name];
  return abandonedAtMs === undefined ? {} : { abandonedAtMs };
}

/** Renews a lock held by `host`. Returns false if the host no longer holds it or has no quorum. */
export function renewLock<W extends PmxcfsWorld>(ctx: Context<W>, host: string, name: string): boolean {
  const held = entryAt(runningPmxcfs(ctx.world, host)?.pmxcfs.database, lockPath(name));
  if (!isWritable(ctx.world, host) || held?.writer !== nodeIdOf(ctx.world, host)) return false;
  commitDirectory(ctx, host, lockPath(name));
  return true;
}

/** Releases a lock. Without quorum it stays until it expires. */
export function releaseLock<W extends PmxcfsWorld>(ctx: Context<W>, host: string, name: string): void {
  const running = runningPmxcfs(ctx.world, host);
  const held = entryAt(running?.pmxcfs.database, lockPath(name));
  if (held === undefined || !isWritable(ctx.world, host)) return;
  commitRemoval(ctx, host, lockPath(name));
}
