/** Keeps the ZFS volumes that a task reads or writes busy, so that nobody destroys them or exports their pool. */
import { addLocks, releaseLocks } from '#simulator/os/locks.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { volumeDatasetOf } from '#simulator/storage/zfspool/location.ts';
import { zfsLockName } from '#simulator/zfs/dataset/in-transfer.ts';
import type { Process, Resume, Wait } from '../../types.ts';

/**
 * Runs the steps of a copy while the worker holds these volumes open, or their `snapshot`. They are closed
 * afterwards, so the caller can delete them.
 */
export function* withOpenVolumes<T>(
  { ctx, host, workerPid: pid }: Process,
  volumes: readonly VolumeId[],
  steps: Iterable<Wait, T, Resume>,
  snapshot?: string,
): Generator<Wait, T, Resume> {
  if (pid === undefined) return yield* steps;
  const names = volumes.flatMap((volume) => {
    const found = findVolume(ctx.world, host, volume);
    const location = found.ok ? volumeDatasetOf(ctx.world, host, found.value) : undefined;
    if (location === undefined) return [];
    const { pool, dataset } = location;
    return [zfsLockName(pool, snapshot === undefined ? dataset : `${dataset}@${snapshot}`)];
  });
  addLocks(ctx.world, host, { pid }, names);
  try {
    return yield* steps;
  } finally {
    releaseLocks(ctx.world, host, pid, ({ name }) => names.includes(name));
  }
}

/** Like `withOpenVolumes`, for a copy that only takes time. */
export function keepVolumesOpen(
  worker: Process,
  volumes: readonly VolumeId[],
  ms: number,
  snapshot?: string,
): Generator<Wait, void, Resume> {
  function* wait(): Generator<Wait, void, Resume> {
    yield { for: 'time', ms };
  }
  return withOpenVolumes(worker, volumes, wait(), snapshot);
}
