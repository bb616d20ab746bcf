/** The snapshots and datasets that a running `zfs send` or `zfs receive` keeps busy. */
import { isHeld, locksOf } from '../../os/locks.ts';
import type { HeldLock } from '../../os/types.ts';
import { isAtLeast } from '../features.ts';
import { zfsOf } from '../pool-state.ts';
import type { Pool, ZfsWorld } from '../types.ts';
import { snapshotOf } from './lookup.ts';
import type { DatasetRefusal } from './refusal.ts';

/** The name of the lock on a dataset or snapshot. That of a snapshot stays the same when it is renamed. */
export function zfsLockName(pool: Pool, name: string): string {
  const snapshot = snapshotOf(pool, name);
  return `zfs:${pool.guid}:${snapshot ? `${snapshot.guid}@${snapshot.createTxg}` : name}`;
}

/** The tag of the holds that `zfs send -R` and `-I` place. A plain send holds its snapshot without one. */
export function sendHoldTag(pid: number): string {
  return `.send-${pid}-1`;
}

export function isInTransfer(world: ZfsWorld, host: string, pool: Pool, name: string): boolean {
  return locksOf(world, host).length > 0 && isHeld(world, host, zfsLockName(pool, name));
}

export function isPoolInTransfer(world: ZfsWorld, host: string, pool: Pool): boolean {
  return locksOf(world, host).some(({ name }) => name.startsWith(`zfs:${pool.guid}:`));
}

/** A snapshot's holds as tags and times: those of `zfs hold`, then those of running sends. */
export function holdsOn(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  name: string,
): readonly (readonly [string, number])[] {
  const tagged = ({ name: held, tag, sinceMs }: HeldLock) =>
    tag !== undefined && held === zfsLockName(pool, name) ? [[tag, sinceMs] as const] : [];
  return [...Object.entries(snapshotOf(pool, name)?.holds ?? {}), ...locksOf(world, host).flatMap(tagged)];
}

/** Why one of these cannot be destroyed now, if so. Before OpenZFS 2.3, the message does not mention holds. */
export function busyRefusal(
  world: ZfsWorld,
  host: string,
  pool: Pool,
  names: readonly string[],
): (DatasetRefusal & { readonly name: string }) | undefined {
  const hasHolds = (name: string) => holdsOn(world, host, pool, name).length > 0;
  const name = names.find((each) => hasHolds(each) || isInTransfer(world, host, pool, each));
  if (name === undefined) return undefined;
  const namesHolds = isAtLeast(zfsOf(world, host)?.version ?? '2.3', '2.3');
  return { rule: namesHolds && hasHolds(name) ? 'snapshot.held' : 'dataset.busy', name };
}
