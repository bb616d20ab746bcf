/** The holds that `pvesm export` places on the snapshots of a ZFS volume while replication or migration sends it. */
import { addLocks, type LockOwner, locksOf, releaseLocks } from '../os/locks.ts';
import type { HeldLock } from '../os/types.ts';
import { sendHoldTag, zfsLockName } from '../zfs/dataset/in-transfer.ts';
import type { VolumeExport } from './copy-volume.ts';
import { volumeSnapshots } from './snapshots.ts';
import type { StorageWorld } from './types.ts';
import { findVolume } from './volumes.ts';
import { volumeDatasetOf } from './zfspool/location.ts';

function isSendHold({ tag }: HeldLock): boolean {
  return tag !== undefined;
}

/** Holds the snapshots from the base, or the first one, up to the one that is sent. */
export function holdForSend(
  world: StorageWorld,
  host: string,
  owner: LockOwner,
  { volume, base, snapshot }: Pick<VolumeExport, 'volume' | 'base' | 'snapshot'>,
): void {
  const found = findVolume(world, host, volume);
  const location = found.ok ? volumeDatasetOf(world, host, found.value) : undefined;
  if (location === undefined) return;
  const names = volumeSnapshots(world, host, volume).map(({ name }) => name);
  const sent = names.slice(Math.max(0, names.indexOf(base ?? '')), names.indexOf(snapshot) + 1);
  const locks = sent.map((name) => zfsLockName(location.pool, `${location.dataset}@${name}`));
  addLocks(world, host, { ...owner, tag: sendHoldTag(owner.pid) }, locks);
}

/** Whether the process still has its holds. It loses them when the send is killed. */
export function isSending(world: StorageWorld, host: string, pid: number): boolean {
  return locksOf(world, host).some((lock) => lock.pid === pid && isSendHold(lock));
}

export function releaseSendHolds(world: StorageWorld, host: string, pid: number): void {
  releaseLocks(world, host, pid, isSendHold);
}
