/**
 * What the processes of a host hold while they work: lock files, and the snapshots and datasets of a running transfer.
 * A lock ends with its process, and none survives a loss of power.
 */
import type { HeldLock, OsWorld } from './types.ts';

/** The process that takes a lock. */
export type LockOwner = Omit<HeldLock, 'name' | 'sinceMs'>;

/** A lock file, and how a caller asks for it. */
export interface LockRequest {
  readonly name: string;
  /** How long the caller waits for it. */
  readonly timeoutS: number;
  readonly isShared?: boolean;
}

/**
 * The answer to a request:
 * - `own`: the process held the lock already.
 * - `free`: it was free, and the process now holds it.
 * - `blocked`: another process holds it, and the wait begins. Further requests return `waiting`.
 * - `acquired` or `timeout`: the wait has ended.
 */
export type LockAnswer = 'own' | 'free' | 'blocked' | 'waiting' | 'acquired' | 'timeout';

/** What `PVE::Tools::lock_file` prints when a wait begins and when it succeeds. */
export const LOCK_LINES: Partial<Record<LockAnswer, string>> = {
  blocked: 'trying to acquire lock...',
  acquired: ' OK',
};

export function lockTimeoutText({ name }: LockRequest): string {
  return `can't lock file '${name}' - got timeout`;
}

/** All locks of a host that are held or wanted, oldest first. */
export function locksOf(world: OsWorld, host: string): readonly HeldLock[] {
  return world.os[host]?.locks ?? [];
}

/** The processes that hold a lock. */
export function holdersOf(world: OsWorld, host: string, name: string): readonly HeldLock[] {
  return locksOf(world, host).filter((lock) => lock.name === name && lock.mode !== 'wanted');
}

export function isHeld(world: OsWorld, host: string, name: string): boolean {
  return holdersOf(world, host, name).length > 0;
}

/** Whether this process holds the lock. It no longer does once it has been killed. */
export function holdsLock(world: OsWorld, host: string, pid: number, name: string): boolean {
  return holdersOf(world, host, name).some((lock) => lock.pid === pid);
}

function setLocks(world: OsWorld, host: string, locks: readonly HeldLock[]): void {
  const os = world.os[host];
  if (os === undefined) return;
  if (locks.length > 0) os.locks = locks;
  else delete os.locks;
}

/** Takes locks without regard to other holders. */
export function addLocks(world: OsWorld, host: string, owner: LockOwner, names: readonly string[]): void {
  const sinceMs = world.kernel.nowMs;
  const added = [...new Set(names)].map((name) => ({ ...owner, name, sinceMs }));
  setLocks(world, host, [...locksOf(world, host), ...added]);
}

/** Asks for a lock file. The caller repeats the request for as long as it has to wait. */
export function requestLock(world: OsWorld, host: string, pid: number, request: LockRequest): LockAnswer {
  const { name, timeoutS, isShared = false } = request;
  if (holdsLock(world, host, pid, name)) return 'own';
  const wait = locksOf(world, host).find((lock) => lock.pid === pid && lock.name === name);
  const isFree = holdersOf(world, host, name).every(({ mode }) => isShared && mode === 'shared');
  if (!isFree && wait === undefined) {
    addLocks(world, host, { pid, mode: 'wanted' }, [name]);
    return 'blocked';
  }
  if (!isFree && wait && world.kernel.nowMs - wait.sinceMs < timeoutS * 1000) return 'waiting';
  releaseLocks(world, host, pid, (lock) => lock === wait);
  if (!isFree) return 'timeout';
  addLocks(world, host, isShared ? { pid, mode: 'shared' } : { pid }, [name]);
  return wait ? 'acquired' : 'free';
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
