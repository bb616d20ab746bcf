/** File access for a directory storage, which may be on the root file system, another disk or a ZFS dataset. */
import type { Context } from '../../kernel/types.ts';
import { diskMounts, mountSpace } from '../../os/disks/disk-file-systems.ts';
import { byteLength } from '../../os/files/content.ts';
import { localFileSystem } from '../../os/files/filesystem.ts';
import { fileBytes, rootSpace } from '../../os/files/local-space.ts';
import { parentOf } from '../../os/files/paths.ts';
import type { FileResult, FileSystem } from '../../os/types.ts';
import { sizeProperty } from '../../zfs/dataset/effective.ts';
import { zfsFileSystem } from '../../zfs/dataset/file-system.ts';
import { isBelow, type Mount, mountAt, mountsOf } from '../../zfs/dataset/mounts.ts';
import { datasetSpace } from '../../zfs/space/dataset-space.ts';
import { roundDown, roundUp } from '../../zfs/space/rounding.ts';
import type { ZfsWorld } from '../../zfs/types.ts';
import type { StorageSpace } from '../plugin.ts';

export function fileSystemAt(world: ZfsWorld, host: string, path: string): FileSystem<Context<ZfsWorld>> {
  return mountAt(world, host, path) ? zfsFileSystem : localFileSystem;
}

function objectsOf({ pool, dataset }: Mount) {
  return pool.content.datasets[dataset]?.head.objects ?? {};
}

export function hasPath(world: ZfsWorld, host: string, path: string): boolean {
  const found = mountAt(world, host, path);
  return (found ? objectsOf(found.mount)[found.below] : world.os[host]?.files[path]) !== undefined;
}

export interface StoredFile {
  /** The file's path, relative to the listed directory. */
  readonly name: string;
  readonly sizeBytes: number;
}

/** The files at any depth below a directory, within its file system. A mounted dataset hides those of the root disk. */
export function filesBelow(world: ZfsWorld, host: string, directory: string): StoredFile[] {
  const found = mountAt(world, host, directory);
  const prefix = found ? found.below && `${found.below}/` : `${directory}/`;
  const list = <N extends { readonly kind: string }>(
    nodes: Readonly<Record<string, N>>,
    size: (node: N) => number,
  ) =>
    Object.entries(nodes).flatMap(([path, node]) =>
      path.startsWith(prefix) && node.kind !== 'directory'
        ? { name: path.slice(prefix.length), sizeBytes: size(node) }
        : [],
    );
  return found
    ? list(objectsOf(found.mount), ({ content }) => byteLength(content))
    : list(world.os[host]?.files ?? {}, fileBytes);
}

/** Creates a directory and its missing parents, like `mkdir -p`. */
export function makePath<W extends ZfsWorld>(ctx: Context<W>, host: string, path: string): FileResult<void> {
  if (path === '/' || hasPath(ctx.world, host, path)) return { ok: true, value: undefined };
  const above = makePath(ctx, host, parentOf(path));
  return above.ok ? fileSystemAt(ctx.world, host, path).makeDirectory(ctx, host, path) : above;
}

/** Writes a whole file and the directories above it. A file that does not fit is removed again. */
export function storeFile<W extends ZfsWorld>(
  ctx: Context<W>,
  host: string,
  path: string,
  content: string,
): FileResult<void> {
  const made = makePath(ctx, host, parentOf(path));
  if (!made.ok) return made;
  const files = fileSystemAt(ctx.world, host, path);
  const written = files.write(ctx, host, path, content, false);
  if (!written.ok) files.remove(ctx, host, path);
  return written;
}

export function isMountPoint(world: ZfsWorld, host: string, path: string): boolean {
  return (
    path === '/' ||
    mountsOf(world, host).some(({ mountpoint }) => mountpoint === path) ||
    diskMounts(world, host).some(({ target }) => target === path) ||
    (world.os[host]?.binds ?? []).some(({ at }) => at === path)
  );
}

/** `zfs_statvfs()`: the dataset's referenced and available space, in whole records. */
export function mountedDatasetSpace({ pool, dataset }: Mount): StorageSpace {
  const { referenced, available } = datasetSpace(pool, dataset);
  const recordBytes = sizeProperty(pool, dataset, 'recordsize');
  return { usedBytes: roundUp(referenced, recordBytes), availableBytes: roundDown(available, recordBytes) };
}

/** The space that `df` shows for a path. */
export function spaceAt(world: ZfsWorld, host: string, path: string): StorageSpace {
  const found = mountAt(world, host, path);
  if (found) return mountedDatasetSpace(found.mount);
  const disk = diskMounts(world, host).findLast(({ target }) => isBelow(path, target));
  const { usedBytes, freeBytes } = disk ? mountSpace(world, host, disk) : rootSpace(world, host);
  return { usedBytes, availableBytes: freeBytes };
}
