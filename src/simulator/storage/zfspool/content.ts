/** The ZFS storage plugin's operations on snapshots and volume content. */

import { destroySnapshots } from '../../zfs/dataset/destroy.ts';
import { rollBack, takeSnapshots } from '../../zfs/dataset/snapshot.ts';
import { volumeAt, writeVolume } from '../../zfs/dataset/volume-device.ts';
import { catchUpWorkloads, lastHeartbeatMs, startWriting, stopWriting } from '../../zfs/guest-workload.ts';
import { isDatasetFull } from '../../zfs/space/guest-space.ts';
import { refusalText, snapshotRefusalText } from '../../zfs/texts/dataset-refusal.ts';
import type { DiskPlugin } from '../plugin.ts';
import { openDataset, volumeDatasetOf, zfsError } from './location.ts';

const snapshots: DiskPlugin['snapshots'] = (world, host, volume) => {
  const location = volumeDatasetOf(world, host, volume);
  return location ? (location.pool.content.datasets[location.dataset]?.snapshots ?? []) : [];
};

const takeSnapshot: DiskPlugin['takeSnapshot'] = (ctx, host, volume, name) => {
  catchUpWorkloads(ctx, host);
  const opened = openDataset(ctx.world, host, volume);
  if (!opened.ok) return opened;
  const { pool, dataset } = opened.value;
  const full = `${dataset}@${name}`;
  const taken = takeSnapshots(ctx, host, pool, [full]);
  return taken.ok ? { ok: true, value: volume.id } : zfsError(snapshotRefusalText(full, taken.refusal));
};

const deleteSnapshot: DiskPlugin['deleteSnapshot'] = (ctx, host, volume, name) => {
  const opened = openDataset(ctx.world, host, volume);
  if (!opened.ok) return opened;
  const { pool, dataset } = opened.value;
  const full = `${dataset}@${name}`;
  if (!snapshots(ctx.world, host, volume).some((snapshot) => snapshot.name === name))
    return zfsError('could not find any snapshots to destroy; check snapshot names.');
  const how = { isDeferred: false, withClones: false };
  const gone = destroySnapshots(ctx, host, pool, [full], how);
  return gone.ok
    ? { ok: true, value: volume.id }
    : zfsError(`cannot destroy snapshot ${full}: ${refusalText(gone.refusal)}`);
};

const rollBackToSnapshot: DiskPlugin['rollBack'] = (ctx, host, volume, name) => {
  const opened = openDataset(ctx.world, host, volume);
  if (!opened.ok) return opened;
  const { pool, dataset } = opened.value;
  const full = `${dataset}@${name}`;
  const back = rollBack(ctx, host, pool, full, false);
  return back.ok
    ? { ok: true, value: volume.id }
    : zfsError(`cannot rollback to '${full}': ${refusalText(back.refusal)}`);
};

export const zfsContent = {
  rollsBackToLatestOnly: true,
  snapshots,
  takeSnapshot,
  deleteSnapshot,
  rollBack: rollBackToSnapshot,
  content: (world, host, { path }) => volumeAt(world, host, path)?.volume.content,
  write(ctx, host, { path }, at, part) {
    const device = volumeAt(ctx.world, host, path);
    return device !== undefined && writeVolume(ctx, host, device, at, part).errno === undefined;
  },
  isFull(ctx, host, volume) {
    const location = volumeDatasetOf(ctx.world, host, volume);
    return location !== undefined && isDatasetFull(ctx, location.pool, location.dataset);
  },
  startWriting(ctx, host, { dataset }, writer) {
    if (dataset !== undefined) startWriting(ctx, host, dataset, writer);
  },
  stopWriting(ctx, host, { dataset }) {
    if (dataset !== undefined) stopWriting(ctx, host, dataset);
  },
  catchUp: catchUpWorkloads,
  lastHeartbeatMs: (world, host, { dataset }) =>
    dataset === undefined ? undefined : lastHeartbeatMs(world, host, dataset),
} satisfies Partial<DiskPlugin>;
