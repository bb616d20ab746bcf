/**
 * The cluster-wide locks of the HA daemons, which are directories below `/etc/pve/priv/lock`. Ownership is recorded
 * only in the daemon's memory, so a daemon that has lost this state must wait for the lock to expire
 * (HA/Env/PVE2.pm).
 */
import type { Context } from '../../kernel/types.ts';
import { isWritable, writeErrorText } from '../../pmxcfs/cluster-status.ts';
import { acquireLock, LOCK_LIFETIME_MS, releaseLock, renewLock, type TakenLock } from '../../pmxcfs/locks.ts';
import type { Daemon, HaWorld } from './types.ts';

/**
 * The result of `holdLock`: the lock was `renewed`, is still unavailable (`refused`), was newly taken, or was lost
 * for the given reason.
 */
export type LockOutcome =
  | 'renewed'
  | 'refused'
  | ({ readonly isTaken: true } & TakenLock)
  | { readonly isTaken: false; readonly reason: string };

/**
 * Acquires or renews a lock. Renewal is also tried for a lost lock that cannot have expired yet, so a brief loss of
 * quorum does no harm.
 */
export function holdLock<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  daemon: Pick<Daemon<unknown>, 'locks'>,
  name: string,
): LockOutcome {
  const last = daemon.locks[name];
  const wasHeld = last !== undefined && last.isLost === undefined;
  const isRecent = last !== undefined && ctx.nowMs - last.heldAtMs < LOCK_LIFETIME_MS;
  const taken = isRecent ? renewLock(ctx, host, name) && {} : acquireLock(ctx, host, name);
  if (typeof taken === 'object') {
    daemon.locks[name] = { heldAtMs: ctx.nowMs };
    return wasHeld ? 'renewed' : { isTaken: true, ...taken };
  }
  if (last !== undefined) daemon.locks[name] = { ...last, isLost: true };
  if (!wasHeld) return 'refused';
  return {
    isTaken: false,
    reason: isRecent ? `cfs lock update failed - ${writeErrorText(ctx.world, host)}` : "can't get cfs lock",
  };
}

/** Releases a lock. Returns false if the daemon does not hold it or `/etc/pve` is read-only. */
export function dropLock<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  daemon: Pick<Daemon<unknown>, 'locks'>,
  name: string,
): boolean {
  const held = daemon.locks[name];
  delete daemon.locks[name];
  if (held === undefined || held.isLost || !isWritable(ctx.world, host)) return false;
  releaseLock(ctx, host, name);
  return true;
}
