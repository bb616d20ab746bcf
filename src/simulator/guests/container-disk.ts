/** A container's root file system: either a ZFS dataset that the host mounts, or ext4 in a raw image. */
import { randomGuid } from '../hardware/disks.ts';
import type { Context } from '../kernel/types.ts';
import { ext4Space } from '../os/disks/disk-file-systems.ts';
import { type ImageTree, imageOf, newImageTree, treeOfImage } from '../os/disks/image-files.ts';
import { byteLength } from '../os/files/content.ts';
import { allocateVolume, freeVolume } from '../storage/allocate.ts';
import { usableStorage } from '../storage/config.ts';
import { pluginOf } from '../storage/plugins.ts';
import type { StorageResult, Volume, VolumeId } from '../storage/types.ts';
import { findGuestDisk, findVolume } from '../storage/volumes.ts';
import { volumeDatasetOf } from '../storage/zfspool/location.ts';
import { snapshotOf } from '../zfs/dataset/lookup.ts';
import { type FilesToUnpack, unpackInto } from '../zfs/dataset/unpack.ts';
import type { GuestsWorld, Vmid } from './types.ts';

/** The block and record sizes of `tar`, in bytes. */
const TAR_BLOCK = 512;
const TAR_RECORD = 10_240;

/** The size of a tar archive with these files. */
export function archiveBytes(files: FilesToUnpack): number {
  const blocks = Object.values(files).map(({ content }) => 1 + Math.ceil(byteLength(content) / TAR_BLOCK));
  const all = blocks.reduce((sum, count) => sum + count, 2) * TAR_BLOCK;
  return Math.ceil(all / TAR_RECORD) * TAR_RECORD;
}

export interface NewDisk {
  readonly storage: string;
  readonly vmid: Vmid;
  readonly sizeBytes: number;
}

/** The ext4 file system on a container's volume, now or at a snapshot; undefined if the volume is a dataset. */
export function imageTreeOn(
  world: GuestsWorld,
  host: string,
  id: VolumeId,
  snapshot?: string,
): ImageTree | undefined {
  const found = findGuestDisk(world, host, id);
  if (!found.ok || found.value.volume.format !== 'raw') return undefined;
  const content = found.value.plugin.content(world, host, found.value.volume, snapshot);
  return content === undefined ? undefined : treeOfImage(content);
}

/** Creates an ext4 file system with these files on a volume. Returns false if they do not fit. */
function format<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  volume: Volume,
  files: FilesToUnpack,
): boolean {
  const found = findGuestDisk(ctx.world, host, volume.id);
  const storage = usableStorage(ctx.world, host, volume.storage);
  const space = storage.ok && pluginOf(storage.value)?.space(ctx.world, host, storage.value);
  if (!found.ok || !space || space.availableBytes < archiveBytes(files)) return false;
  const nodes = Object.entries(files).map(([path, node]) => [`/${path}`, node]);
  const tree = newImageTree(randomGuid(ctx).toLowerCase(), Object.fromEntries(nodes), ctx.nowMs);
  const hasRoom = ext4Space(Object.values(tree.files), volume.sizeBytes).freeBytes > 0;
  const image = hasRoom ? imageOf(tree, volume.sizeBytes) : undefined;
  return image !== undefined && found.value.plugin.write(ctx, host, volume, 0, image);
}

function fill<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  volume: Volume,
  files: FilesToUnpack,
): boolean {
  if (volume.format === 'raw') return format(ctx, host, volume, files);
  const place = volumeDatasetOf(ctx.world, host, volume);
  return place !== undefined && unpackInto(ctx, host, place.pool, place.dataset, files);
}

/** Makes a volume for a container and puts these files into it. */
export function makeContainerDisk<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  wanted: NewDisk,
  files: FilesToUnpack,
): StorageResult<VolumeId> {
  const storage = usableStorage(ctx.world, host, wanted.storage);
  const format = (storage.ok && pluginOf(storage.value)?.disks?.containerFormat) || 'subvol';
  const made = allocateVolume(ctx, host, { ...wanted, format, isForContainer: true });
  if (!made.ok) return made;
  const found = findVolume(ctx.world, host, made.value);
  if (found.ok && fill(ctx, host, found.value, files)) return made;
  freeVolume(ctx, host, made.value);
  return { ok: false, refusal: { rule: 'volume.too-small', volume: made.value } };
}

/** The files of a container's volume as they are, or as they were at a snapshot. */
export function filesOfDisk(
  world: GuestsWorld,
  host: string,
  volume: VolumeId,
  snapshot?: string,
): FilesToUnpack {
  const image = imageTreeOn(world, host, volume, snapshot);
  if (image) {
    const files = Object.entries(image.files).filter(([path]) => path !== '/');
    return Object.fromEntries(files.map(([path, node]) => [path.slice(1), node]));
  }
  const found = findVolume(world, host, volume);
  const place = found.ok && volumeDatasetOf(world, host, found.value);
  if (!place) return {};
  const { pool, dataset } = place;
  const tree =
    snapshot === undefined
      ? pool.content.datasets[dataset]?.head
      : snapshotOf(pool, `${dataset}@${snapshot}`)?.tree;
  const files = Object.entries(tree?.objects ?? {}).flatMap(([path, { kind, ...object }]) =>
    path === '' || kind === 'volume' ? [] : [[path, { ...object, kind }] as const],
  );
  return Object.fromEntries(files);
}
