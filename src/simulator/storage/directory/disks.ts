/** Guest disks as raw files on a directory storage (`DirPlugin`), without snapshots or linked clones. */

import type { Context } from '../../kernel/types.ts';
import {
  catchUpImage,
  lastHeartbeatMsIn,
  replaceContent,
  withOsInstalled,
} from '../../os/disks/guest-image.ts';
import { byteLength } from '../../os/files/content.ts';
import { localFileSystem } from '../../os/files/filesystem.ts';
import { freeBytes } from '../../os/files/local-space.ts';
import { parentOf } from '../../os/files/paths.ts';
import { putFile } from '../../os/files/put-file.ts';
import { newWorkload } from '../../os/guest-workload.ts';
import { watchImageSpace } from '../../os/space-check.ts';
import type { OsWorld } from '../../os/types.ts';
import { mountAt } from '../../zfs/dataset/mounts.ts';
import type { DiskPlugin } from '../plugin.ts';
import type { StorageResult, StorageWorld, Volume, VolumeId } from '../types.ts';
import { fileSystemAt } from './files.ts';
import { isImageFull } from './space.ts';
import { filePath } from './volumes.ts';

/**
 * The space that a VM's placeholder operating system leaves free. A node's small root file system stands in for all
 * local storages of a pasted cluster, whose guests must not halt for that reason.
 */
const HEADROOM_BYTES = 6 * 2 ** 30;
const MIN_SYSTEM_BYTES = 2 ** 20;

function contentOf({ os }: OsWorld, host: string, path: string): string | undefined {
  return os[host]?.files[path]?.content;
}

/** Stops a guest's simulated writes to an image file, after applying all of them up to now. */
export function stopWriting(ctx: Context<OsWorld>, host: string, path: string): void {
  catchUpImage(ctx, host, path);
  delete ctx.world.os[host]?.guestImages?.[path];
}

/** Stops the guest writes of a host that has gone down. Synced data is kept. */
export function stopFileWritesOfHost(ctx: Context<OsWorld>, host: string): void {
  for (const path of Object.keys(ctx.world.os[host]?.guestImages ?? {})) stopWriting(ctx, host, path);
}

function withoutSnapshots(): StorageResult<VolumeId> {
  return { ok: false, refusal: { rule: 'volume.no-snapshots' } };
}

/** Refuses a disk image on a ZFS dataset, because guest writes are simulated only for images on other file systems. */
export function onDatasetRefusal(
  world: StorageWorld,
  host: string,
  storage: string,
  path: string,
): StorageResult<never> | undefined {
  if (!mountAt(world, host, path)) return undefined;
  return {
    ok: false,
    refusal: { rule: 'storage.type-not-simulated', what: 'guest disks', storage, type: 'dir, on ZFS' },
  };
}

function renamedVolume(
  { id, storage, path }: Volume,
  name: string,
): { readonly id: VolumeId; readonly path: string } {
  return {
    id: `${storage}:${id.slice(storage.length + 1).replace(/[^/]+$/, name)}`,
    path: `${parentOf(path)}/${name}`,
  };
}

export const directoryDisks: DiskPlugin = {
  formats: ['raw'],
  containerFormat: 'raw',
  busy: { tries: 1, problem: (_, name) => `unable to remove '${name}'` },
  madeLine: ({ path, sizeBytes }) => `Formatting '${path}', fmt=raw size=${sizeBytes} preallocation=off`,
  resizedLine: 'Image resized.',
  allocate(ctx, host, storage, { name, sizeBytes }) {
    const [, vmid = ''] = /-(\d+)-/.exec(name) ?? [];
    const file = `${vmid}/${name.replace(/\.raw$/, '')}.raw`;
    const path = filePath(storage, file) ?? '';
    const refusal = onDatasetRefusal(ctx.world, host, storage.id, path);
    if (refusal) return refusal;
    if (ctx.world.os[host]?.files[path]) {
      return { ok: false, refusal: { rule: 'volume.exists', dataset: path } };
    }
    putFile(ctx, host, path, '');
    localFileSystem.chmod(ctx, host, path, 0o640);
    localFileSystem.resize(ctx, host, path, sizeBytes);
    return { ok: true, value: `${storage.id}:${file}` };
  },
  free(ctx, host, { id, path }) {
    stopWriting(ctx, host, path);
    const files = fileSystemAt(ctx.world, host, path);
    const removed = files.remove(ctx, host, path);
    if (!removed.ok)
      return { ok: false, refusal: { rule: 'volume.not-removed', path, errno: removed.errno } };
    // Also remove a backup's log file, or a disk's directory. The latter fails harmlessly while it holds other disks.
    const leftoverPath = /:backup\//.test(id) ? path.replace(/\.(?:vma|tar).*$/, '.log') : parentOf(path);
    if (!/:(?:import|iso|snippets|vztmpl)\//.test(id)) files.remove(ctx, host, leftoverPath);
    return { ok: true, value: id };
  },
  resize(ctx, host, { id, path }, sizeBytes) {
    catchUpImage(ctx, host, path);
    localFileSystem.resize(ctx, host, path, sizeBytes);
    return { ok: true, value: id };
  },
  makeBase(ctx, host, volume) {
    const name = volume.path.slice(parentOf(volume.path).length + 1).replace(/^vm-/, 'base-');
    const base = renamedVolume(volume, name);
    localFileSystem.rename(ctx, host, volume.path, base.path);
    return { ok: true, value: base.id };
  },
  cloneBase: (_ctx, _host, { storage }) => ({
    ok: false,
    refusal: { rule: 'storage.type-not-simulated', what: 'linked clones', storage, type: 'dir' },
  }),
  rollsBackToLatestOnly: false,
  snapshots: () => [],
  takeSnapshot: withoutSnapshots,
  deleteSnapshot: withoutSnapshots,
  rollBack: withoutSnapshots,
  content: (world, host, { path }) => contentOf(world, host, path),
  write(ctx, host, { path }, at, part) {
    const written = localFileSystem.writeAt(ctx, host, path, at, part);
    return written.ok && written.value === byteLength(part);
  },
  isFull: ({ world }, host, { path }) => isImageFull(world, host, path),
  startWriting(ctx, host, { path }, writer) {
    const os = ctx.world.os[host];
    if (!os) return;
    const roomBytes = Math.max(MIN_SYSTEM_BYTES, freeBytes(ctx.world, host, os.files) - HEADROOM_BYTES);
    const system = { ...writer, systemBytes: Math.min(writer.systemBytes, roomBytes) };
    replaceContent(ctx, host, path, withOsInstalled(contentOf(ctx.world, host, path) ?? '', system));
    os.guestImages = { ...os.guestImages, [path]: newWorkload(writer, ctx.nowMs) };
    watchImageSpace(ctx, host);
  },
  stopWriting: (ctx, host, { path }) => stopWriting(ctx, host, path),
  catchUp: (ctx, host, { path }) => catchUpImage(ctx, host, path),
  lastHeartbeatMs: (world, host, { path }) => lastHeartbeatMsIn(world, contentOf(world, host, path) ?? ''),
};
