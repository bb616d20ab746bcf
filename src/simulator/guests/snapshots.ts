/** Guest snapshots, which cover all volumes and the configuration (`PVE::AbstractConfig`). */

import type { Context } from '../kernel/types.ts';
import { epochSecondsOf } from '../os/wall-clock.ts';
import {
  deleteVolumeSnapshot,
  newerSnapshots,
  rollBackVolume,
  snapshotVolume,
} from '../storage/snapshots.ts';
import type { StorageRefusal, StorageResult, VolumeId } from '../storage/types.ts';
import { type GuestConfig, type GuestConfigFile, withLock } from './config-text.ts';
import { attachedDisks, type GuestDisk } from './disks.ts';
import type { GuestsWorld } from './types.ts';
import { withUnusedVolumes } from './volumes.ts';

/** The reason why a snapshot cannot be taken, deleted or rolled back to. */
export type SnapshotRefusal =
  | { readonly reason: 'name-taken' | 'no-such-snapshot'; readonly name: string }
  /** The snapshot's creation or removal was interrupted. */
  | { readonly reason: 'incomplete'; readonly state: string }
  | { readonly reason: 'storage'; readonly refusal: StorageRefusal };

export type SnapshotResult =
  /** Success, with the updated configuration in `text`. `ignored` lists the errors that a forced removal skipped. */
  | { readonly ok: true; readonly text: GuestConfigFile; readonly ignored?: readonly StorageRefusal[] }
  /** Failure. If it happened halfway through, `left` is the locked configuration that remains. */
  | { readonly ok: false; readonly refusal: SnapshotRefusal; readonly left?: GuestConfigFile };

/** Keys that are not copied between the current configuration and a snapshot. */
const NOT_COPIED = /^(?:description|lock|snaptime|snapstate|vmstate|unused\d+)$/;

function copiedSettings(config: GuestConfig): GuestConfig {
  return Object.fromEntries(Object.entries(config).filter(([key]) => !NOT_COPIED.test(key)));
}

function refuse(refusal: SnapshotRefusal): SnapshotResult {
  return { ok: false, refusal };
}

/** Runs `act` on each volume. Stops at the first refusal and returns it. */
function forEachVolume(
  disks: readonly GuestDisk[],
  act: (volume: VolumeId) => StorageResult<unknown>,
): StorageRefusal | undefined {
  for (const { volume } of disks) {
    const done = act(volume);
    if (!done.ok) return done.refusal;
  }
  return undefined;
}

/** Whether any snapshot of the guest refers to this volume. */
export function isInSnapshot({ snapshots }: Pick<GuestConfigFile, 'snapshots'>, volume: VolumeId): boolean {
  return Object.values(snapshots)
    .flatMap(attachedDisks)
    .some((disk) => disk.volume === volume);
}

/** Takes a snapshot and returns the updated configuration. The caller, who holds the lock, must write it. */
export function takeGuestSnapshot<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  { config, snapshots }: GuestConfigFile,
  name: string,
  notes: string | undefined,
): SnapshotResult {
  if (Object.hasOwn(snapshots, name)) return refuse({ reason: 'name-taken', name });
  const disks = attachedDisks(config);
  const taken: VolumeId[] = [];
  const refusal = forEachVolume(disks, (volume) => {
    const result = snapshotVolume(ctx, host, volume, name);
    if (result.ok) taken.push(volume);
    return result;
  });
  if (refusal) {
    for (const volume of taken) deleteVolumeSnapshot(ctx, host, volume, name);
    return refuse({ reason: 'storage', refusal });
  }
  const kept = {
    ...copiedSettings(config),
    snaptime: String(epochSecondsOf(ctx.world, ctx.nowMs)),
    ...(notes ? { description: `${notes}\n` } : {}),
  };
  return {
    ok: true,
    text: { config: { ...config, parent: name }, snapshots: { ...snapshots, [name]: kept } },
  };
}

/** Reparents a configuration whose parent snapshot was removed. */
function withParent(
  { parent, ...config }: GuestConfig,
  gone: string,
  before: string | undefined,
): GuestConfig {
  const next = parent === gone ? before : parent;
  return next === undefined ? config : { ...config, parent: next };
}

/** Removes a snapshot and returns the updated configuration. With `isForced`, storage errors are ignored. */
export function deleteGuestSnapshot<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  before: GuestConfigFile,
  name: string,
  isForced: boolean,
): SnapshotResult {
  const { [name]: gone, ...others } = before.snapshots;
  if (!gone) return refuse({ reason: 'no-such-snapshot', name });
  const rest: Record<string, string> = { ...gone, snapstate: 'delete' };
  const ignored: StorageRefusal[] = [];
  for (const { key, volume } of attachedDisks(gone)) {
    const result = deleteVolumeSnapshot(ctx, host, volume, name);
    if (result.ok) delete rest[key];
    else if (isForced) ignored.push(result.refusal);
    else {
      const left = withLock({ ...before, snapshots: { ...others, [name]: rest } }, 'snapshot-delete');
      return { ok: false, refusal: { reason: 'storage', refusal: result.refusal }, left };
    }
  }
  const relinked = Object.entries(others).map(([key, other]) => [key, withParent(other, name, gone.parent)]);
  const config = withParent(before.config, name, gone.parent);
  const text = { ...before, config, snapshots: Object.fromEntries(relinked) };
  return { ok: true, text: withUnusedVolumes(text, volumesIn(gone)), ignored };
}

function volumesIn(config: GuestConfig): readonly VolumeId[] {
  return attachedDisks(config).map(({ volume }) => volume);
}

/**
 * Whether storage replication made this snapshot. On a volume that is still replicated, a rollback removes such
 * snapshots, and the next run takes a new one.
 */
function isReplicationSnapshot(snapshot: string): boolean {
  return snapshot.startsWith('__replicate_');
}

/** The reason why the guest cannot be rolled back to a snapshot, if any. Its jobs cover the volumes in `replicated`. */
export function rollbackRefusal(
  world: GuestsWorld,
  host: string,
  { snapshots }: GuestConfigFile,
  name: string,
  replicated: readonly VolumeId[],
): SnapshotRefusal | undefined {
  const snapshot = snapshots[name];
  if (!snapshot) return { reason: 'no-such-snapshot', name };
  const refusal = forEachVolume(attachedDisks(snapshot), (volume): StorageResult<unknown> => {
    const newer = newerSnapshots(world, host, volume, name);
    if (!newer.ok || newer.value.length === 0) return newer;
    if (replicated.includes(volume) && newer.value.every(isReplicationSnapshot)) return newer;
    return { ok: false, refusal: { rule: 'volume.not-latest-snapshot', volume, snapshot: name } };
  });
  if (refusal) return { reason: 'storage', refusal };
  return snapshot.snapstate === undefined ? undefined : { reason: 'incomplete', state: snapshot.snapstate };
}

/** Removes the replication snapshots that are newer than this snapshot. Stops at the first refusal and returns it. */
export function clearRollbackPath<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  { snapshots }: GuestConfigFile,
  name: string,
): { readonly attempted: readonly string[]; readonly refusal?: StorageRefusal } {
  const attempted: string[] = [];
  for (const volume of volumesIn(snapshots[name] ?? {}).toSorted()) {
    const newer = newerSnapshots(ctx.world, host, volume, name);
    for (const other of newer.ok ? newer.value.filter(isReplicationSnapshot) : []) {
      attempted.push(`${volume}@${other}`);
      const removed = deleteVolumeSnapshot(ctx, host, volume, other);
      if (!removed.ok) return { attempted, refusal: removed.refusal };
    }
  }
  return { attempted };
}

/** Rolls the volumes of a stopped guest back to a snapshot. Returns the configuration with the snapshot's settings. */
export function rollBackGuest<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  before: GuestConfigFile,
  name: string,
): SnapshotResult {
  const { config, snapshots } = before;
  const snapshot = snapshots[name];
  if (!snapshot) return refuse({ reason: 'no-such-snapshot', name });
  const refusal = forEachVolume(attachedDisks(snapshot), (volume) => rollBackVolume(ctx, host, volume, name));
  if (refusal)
    return { ok: false, refusal: { reason: 'storage', refusal }, left: withLock(before, 'rollback') };
  const own = Object.entries(config).filter(([key]) => /^(?:description|unused\d+)$/.test(key));
  const restored = { ...Object.fromEntries(own), ...copiedSettings(snapshot), parent: name };
  return {
    ok: true,
    text: withUnusedVolumes({ config: restored, snapshots, pending: {} }, volumesIn(config)),
  };
}
