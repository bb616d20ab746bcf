/** Mounts the volume of a container that is to start (`ZFSPoolPlugin::activate_volume`). */

import { mountDataset } from '../../zfs/dataset/mount.ts';
import { refusalText } from '../../zfs/texts/dataset-refusal.ts';
import type { StorageContext } from '../plugin.ts';
import type { StorageResult, VolumeId } from '../types.ts';
import { findVolume } from '../volumes.ts';
import { volumeDatasetOf, zfsError } from './location.ts';

/** Mounts a ZFS subvolume if necessary. Does nothing for other volumes. */
export function mountSubvolume(ctx: StorageContext, host: string, id: VolumeId): StorageResult<VolumeId> {
  const found = findVolume(ctx.world, host, id);
  const location =
    found.ok && found.value.format === 'subvol' && volumeDatasetOf(ctx.world, host, found.value);
  if (!location || location.pool.content.datasets[location.dataset]?.isMounted)
    return { ok: true, value: id };
  const mounted = mountDataset(ctx, host, location.pool, location.dataset);
  return mounted.ok
    ? { ok: true, value: id }
    : zfsError(`cannot mount '${location.dataset}': ${refusalText(mounted.refusal)}`);
}
