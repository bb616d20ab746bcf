/** Exposes the files in a disk image as a file system, for its container or for a host that mounts it. */

import { memoize } from '../../kernel/memoize.ts';
import type { Context } from '../../kernel/types.ts';
import { byteLength } from '../files/content.ts';
import { localFileSystem } from '../files/filesystem.ts';
import { freeBytes, placeFile } from '../files/local-space.ts';
import { watchImageSpace } from '../space-check.ts';
import type { FileResult, FileSystem, OsWorld } from '../types.ts';
import { ext4Space } from './disk-file-systems.ts';
import { catchUpImage } from './guest-image.ts';
import { holdsFullFileSystem, imageOf, treeOfImage } from './image-files.ts';

/** Reads and writes the content of an image. */
export interface ImageStore<W extends OsWorld> {
  /** The image's content, including its guest's writes up to now; undefined if the image is gone. */
  read(ctx: Context<W>, host: string): string | undefined;
  /** Replaces the image's content. Returns false if there is not enough space. */
  write(ctx: Context<W>, host: string, content: string): boolean;
}

/** Runs a local file system operation on the files in an image, and writes any changes back. */
function runInImage<W extends OsWorld, T>(
  ctx: Context<W>,
  host: string,
  store: ImageStore<W>,
  act: (ctx: Context<OsWorld>) => FileResult<T>,
): FileResult<T> {
  const before = store.read(ctx, host);
  const os = ctx.world.os[host];
  const tree = before === undefined ? undefined : treeOfImage(before);
  if (!os || before === undefined || !tree) return { ok: false, errno: 'EIO' };
  const sizeBytes = byteLength(before);
  const files = { ...tree.files };
  const roomBytes = ext4Space([], sizeBytes).freeBytes;
  const world = { ...ctx.world, os: { ...ctx.world.os, [host]: { ...os, files, roomBytes } } };
  const result = act({ ...ctx, nowMs: ctx.nowMs, world });
  const paths = Object.keys(files);
  const isSame =
    paths.length === Object.keys(tree.files).length &&
    paths.every((path) => files[path] === tree.files[path]);
  if (isSame) return result;
  const content = imageOf({ ...tree, files }, sizeBytes);
  if (content === undefined || !store.write(ctx, host, content)) return { ok: false, errno: 'EIO' };
  watchImageSpace(ctx, host);
  if (holdsFullFileSystem(content)) ctx.emit('os.space-exhausted', {}, host);
  return result;
}

/** Creates a file system for the files in an image. Paths are relative to the image's root. */
export function filesInImage<W extends OsWorld>(store: ImageStore<W>): FileSystem<Context<W>> {
  return {
    imageSize(ctx, host) {
      const content = store.read(ctx, host) ?? '';
      return { files: Object.keys(treeOfImage(content)?.files ?? {}).length, characters: content.length };
    },
    stat: (ctx, host, path, follow) =>
      runInImage(ctx, host, store, (own) => localFileSystem.stat(own, host, path, follow)),
    list: (ctx, host, path) => runInImage(ctx, host, store, (own) => localFileSystem.list(own, host, path)),
    read: (ctx, host, path) => runInImage(ctx, host, store, (own) => localFileSystem.read(own, host, path)),
    write: (ctx, host, path, text, append) =>
      runInImage(ctx, host, store, (own) => localFileSystem.write(own, host, path, text, append)),
    writeAt: (ctx, host, path, at, part) =>
      runInImage(ctx, host, store, (own) => localFileSystem.writeAt(own, host, path, at, part)),
    resize: (ctx, host, path, sizeBytes) =>
      runInImage(ctx, host, store, (own) => localFileSystem.resize(own, host, path, sizeBytes)),
    makeDirectory: (ctx, host, path) =>
      runInImage(ctx, host, store, (own) => localFileSystem.makeDirectory(own, host, path)),
    remove: (ctx, host, path) =>
      runInImage(ctx, host, store, (own) => localFileSystem.remove(own, host, path)),
    rename: (ctx, host, from, to) =>
      runInImage(ctx, host, store, (own) => localFileSystem.rename(own, host, from, to)),
    setTimes: (ctx, host, path) =>
      runInImage(ctx, host, store, (own) => localFileSystem.setTimes(own, host, path)),
    chmod: (ctx, host, path, mode) =>
      runInImage(ctx, host, store, (own) => localFileSystem.chmod(own, host, path, mode)),
    symlink: (ctx, host, target, path) =>
      runInImage(ctx, host, store, (own) => localFileSystem.symlink(own, host, target, path)),
  };
}

/** The files in the image at this path of a host. */
export const imageFileSystem = memoize(
  (image): FileSystem<Context<OsWorld>> =>
    filesInImage({
      read(ctx, host) {
        catchUpImage(ctx, host, image);
        return ctx.world.os[host]?.files[image]?.content;
      },
      write({ world, nowMs }, host, content) {
        const files = world.os[host]?.files;
        const node = files?.[image];
        // A sparse image needs free blocks on the underlying file system.
        if (!files || !node || freeBytes(world, host, files) <= 0) return false;
        placeFile(files, image, { ...node, content, modifiedAtMs: nowMs });
        return true;
      },
    }),
);
