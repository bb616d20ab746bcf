/**
 * What the processes of a host hold while they work: lock files, and the snapshots and datasets of a running transfer.
 * A lock ends with its process, and none survives a loss of power.
 */
import type { HeldLock, OsWorld } from './types.ts';

/** The process that takes a lock. */
export type LockOwner = Omit<HeldLock, 'name' | 'sinceMs'>;

/** All locks of a host, oldest first. */
export function locksOf(world: OsWorld, host: string): readonly HeldLock[] {
  return world.os[host]?.locks ?? [];
}

export function isLocked(world: OsWorld, host: string, name: string): boolean {
  return locksOf(world, host).some((lock) => lock.name === name);
}

/** Whether this process holds the lock. It no longer does once it has been killed. */
export function holdsLock(world: OsWorld, host: string, pid: number, name: string): boolean {
  return locksOf(world, host).some((lock) => lock.pid === pid && lock.name === name);
}

function setLocks(world: OsWorld, host: string, locks: readonly HeldLock[]): void {
  const os = world.os[host];
  if (os === undefined) return;
  if (locks.length > 0) os.locks = locks;
  else delete os.locks;
}

/** Takes locks that several processes can hold at once. */
export function shareLocks(world: OsWorld, host: string, owner: LockOwner, names: readonly string[]): void {
  const sinceMs = world.kernel.nowMs;
  const added = [...new Set(names)].map((name) => ({ ...owner, name, sinceMs }));
  setLocks(world, host, [...locksOf(world, host), ...added]);
}

/** Releases the process's locks for which `isMeant` is true, by default all of them. */
export function releaseLocks(
  world: OsWorld,
  host: string,
  pid: number,
  isMeant: (lock: HeldLock) => boolean = () => true,
): void {
  const kept = locksOf(world, host).filter((lock) => lock.pid !== pid || !isMeant(lock));
  setLocks(world, host, kept);
}
