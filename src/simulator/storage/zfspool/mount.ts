/** Mounts the volume of a container that is to start (`ZFSPoolPlugin::activate_volume`). */

import { mountDataset } from '../../zfs/dataset/mount.ts';
import { refusalText } from '../../zfs/texts/dataset-refusal.ts';
import type { StorageContext } from '../plugin.ts';
import type { StorageResult, VolumeId } from '../types.ts';
import { findVolume } from '../volumes.ts';
import { zfsError, zfsPlaceOf } from './place.ts';

/** Mounts a ZFS subvolume if necessary. Does nothing for other volumes. */
export function mountSubvolume(ctx: StorageContext, host: string, id: VolumeId): StorageResult<VolumeId> {
  const found = findVolume(ctx.world, host, id);
  const place = found.ok && found.value.format === 'subvol' && zfsPlaceOf(ctx.world, host, found.value);
  if (!place || place.pool.content.datasets[place.dataset]?.isMounted) return { ok: true, value: id };
  const mounted = mountDataset(ctx, host, place.pool, place.dataset);
  return mounted.ok
    ? { ok: true, value: id }
    : zfsError(`cannot mount '${place.dataset}': ${refusalText(mounted.refusal)}`);
}
