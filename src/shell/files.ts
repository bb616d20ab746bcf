/**
 * The virtual file system used by the shell and its programs: resolves paths and dispatches to the file system
 * mounted there.
 */

import { mappedContent, mappedFileSystem } from '#simulator/ceph/on-demand.ts';
import { vmFileSystem } from '#simulator/guests/vm-files.ts';
import { imageFileSystem } from '#simulator/os/disks/image-file-system.ts';
import { localFileSystem } from '#simulator/os/files/filesystem.ts';
import { join, normalise } from '#simulator/os/files/paths.ts';
import type { FileResult, FileStat, FileSystem } from '#simulator/os/types.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { clusterFileSystem } from '#simulator/pmxcfs/filesystem.ts';
import { zfsFileSystem } from '#simulator/zfs/dataset/file-system.ts';
import { mountAt } from '#simulator/zfs/dataset/mounts.ts';
import { clientLogFileSystem, isClientLog } from './client-log.ts';
import { deviceFileSystem } from './devices.ts';
import { chargeFileAccess, checkChangeLimits, checkWriteLimits } from './file-limits.ts';
import { COST, chargeWork } from './limits.ts';
import { PID_DIRECTORY, pidFileSystem } from './pid-files.ts';
import { sysFileSystem } from './sysfs.ts';
import type { ContainerView, ShellContext } from './types.ts';
import { isUnsimulatedFile } from './unsimulated-files.ts';

/** The host, container and working directory that paths are resolved against. A `Process` satisfies this interface. */
export interface PathContext {
  readonly ctx: ShellContext;
  readonly host: string;
  /** If set, paths refer to this container's files. */
  readonly container?: ContainerView | null;
  readonly cwd: string;
}

const LINKS_MAX = 40;
const CLUSTER_MOUNT = '/etc/pve';

function isBelow(path: string, mount: string): boolean {
  return path === mount || path.startsWith(`${mount}/`);
}

/** Devices that a container shares with its host. */
const SHARED_DEVICE = /^\/dev\/(?:full|null|random|tty|urandom|zero)$/;

/** A path in one of the file systems of a host. */
interface Located {
  readonly files: FileSystem<ShellContext>;
  readonly path: string;
}

/** Maps a symlink-free path to its file system. A container's files are in a directory or an image on its host. */
function locate(context: PathContext, path: string): Located {
  const { container, ctx, host } = context;
  const mounts = container
    ? [{ at: '', source: container.root }, ...container.mounts]
    : (ctx.world.os[host]?.binds ?? []);
  const mount = mounts
    .filter(({ at }) => isBelow(path, at))
    .reduce<(typeof mounts)[number] | undefined>(
      (deepest, each) => (deepest && deepest.at.length > each.at.length ? deepest : each),
      undefined,
    );
  if (!mount || (container && SHARED_DEVICE.test(path))) return { files: fileSystemOf(context, path), path };
  if (container?.isVm && mount.at === '') return { files: vmFileSystem(container.vmid), path };
  const below = path === '/' ? '' : path.slice(mount.at.length);
  if (ctx.world.os[host]?.files[mount.source]?.kind === 'file')
    return { files: imageFileSystem(mount.source), path: below || '/' };
  if (mappedContent(ctx.world, mount.source) !== undefined)
    return { files: mappedFileSystem(mount.source), path: below || '/' };
  const real = mount.source + below;
  return { files: fileSystemOf(context, real), path: real };
}

/** Returns the file system that holds a symlink-free host path. */
function fileSystemOf({ ctx, host }: PathContext, path: string): FileSystem<ShellContext> {
  if (isBelow(path, CLUSTER_MOUNT) && runningPmxcfs(ctx.world, host)) return clusterFileSystem;
  if (isBelow(path, '/dev') || isBelow(path, '/proc')) return deviceFileSystem;
  if (isBelow(path, PID_DIRECTORY) && ctx.world.hardware.hosts[host]?.role === 'pve') return pidFileSystem;
  if (isBelow(path, '/sys')) return sysFileSystem;
  if (isClientLog(ctx.world, host, path)) return clientLogFileSystem;
  return mountAt(ctx.world, host, path) ? zfsFileSystem : localFileSystem;
}

function statReal(context: PathContext, path: string, followLink: boolean): FileResult<FileStat> {
  chargeWork(COST.fileAccess + path.length * COST.scannedCharacter, 'too many files for one command');
  const real = locate(context, path);
  chargeFileAccess(context, real.files);
  return real.files.stat(context.ctx, context.host, real.path, followLink);
}

function resolveLinks(
  context: PathContext,
  path: string,
  followLast: boolean,
  linksLeft: number,
): FileResult<string> {
  const names = path.split('/').slice(1);
  let at = '/';
  for (const [index, name] of names.entries()) {
    if (name === '') break;
    const next = join(at, name);
    const isLast = index === names.length - 1;
    if (isLast && !followLast) return { ok: true, value: next };
    const found = statReal(context, next, false);
    if (!found.ok) return isLast ? { ok: true, value: next } : found;
    if (found.value.kind === 'symlink') {
      if (linksLeft === 0) return { ok: false, errno: 'ELOOP' };
      const target = normalise(found.value.content, at);
      const rest = names.slice(index + 1).join('/');
      return resolveLinks(
        context,
        normalise(rest === '' ? target : `${target}/${rest}`),
        followLast,
        linksLeft - 1,
      );
    }
    if (!isLast && found.value.kind !== 'directory') return { ok: false, errno: 'ENOTDIR' };
    at = next;
  }
  return { ok: true, value: at };
}

/** Resolves `path` to an absolute path, following symlinks. The last component need not exist. */
export function realPath(context: PathContext, path: string, followLast = true): FileResult<string> {
  if (path === '') return { ok: false, errno: 'ENOENT' };
  const found = resolveLinks(context, normalise(path, context.cwd), followLast, LINKS_MAX);
  if (!found.ok || !path.endsWith('/') || found.value === '/') return found;
  const status = statReal(context, found.value, true);
  if (status.ok && status.value.kind !== 'directory') return { ok: false, errno: 'ENOTDIR' };
  return found;
}

/** Turns "no such file" into "not simulated" if a real host has the file. */
function markUnsimulated<T>(context: PathContext, path: string, result: FileResult<T>): FileResult<T> {
  if (result.ok || context.container) return result;
  const absolute = normalise(path, context.cwd);
  // The kernel's file systems answer an attempt to create a file with EACCES.
  const isAbsent =
    result.errno === 'ENOENT' || (result.errno === 'EACCES' && !statReal(context, absolute, false).ok);
  return isAbsent && isUnsimulatedFile(context.ctx.world, context.host, absolute)
    ? { ok: false, errno: 'ENOTSIM' }
    : result;
}

/** Resolves a path and runs an operation on its file system. */
function accessPath<T>(
  context: PathContext,
  path: string,
  followLast: boolean,
  act: (files: FileSystem<ShellContext>, path: string) => FileResult<T>,
): FileResult<T> {
  const found = realPath(context, path, followLast);
  if (!found.ok) return markUnsimulated(context, path, found);
  const { files, path: real } = locate(context, found.value);
  chargeFileAccess(context, files);
  return markUnsimulated(context, path, act(files, real));
}

/** Like `accessPath`, for operations that change a file. */
const modifyPath: typeof accessPath = (context, path, followLast, act) =>
  accessPath(context, path, followLast, (files, real) => {
    checkChangeLimits(context, files, real);
    return act(files, real);
  });

/** Returns a file's metadata, like stat(2). The result's `path` is absolute. */
export function statFile(context: PathContext, path: string, followLink = true): FileResult<FileStat> {
  const real = realPath(context, path, followLink || path.endsWith('/'));
  if (!real.ok) return markUnsimulated(context, path, real);
  const found = statReal(context, real.value, followLink);
  return found.ok
    ? { ok: true, value: { ...found.value, path: real.value } }
    : markUnsimulated(context, path, found);
}

/** Names in a directory, sorted by code point, without `.` and `..`. */
export function listDirectory(context: PathContext, path: string): FileResult<readonly string[]> {
  return accessPath(context, path, true, (files, real) => files.list(context.ctx, context.host, real));
}

export function readFile(context: PathContext, path: string): FileResult<string> {
  return accessPath(context, path, true, (files, real) => files.read(context.ctx, context.host, real));
}

/** Writes or appends to a file, creating it if necessary. */
export function writeFile(
  context: PathContext,
  path: string,
  text: string,
  append = false,
): FileResult<void> {
  if (path.endsWith('/')) return { ok: false, errno: 'EISDIR' };
  return modifyPath(context, path, true, (files, real) => {
    checkWriteLimits(context, files, real, text, append);
    return files.write(context.ctx, context.host, real, text, append);
  });
}

/** Overwrites the file from byte offset `at`. Returns the number of bytes written. */
export function writeFileAt(
  context: PathContext,
  path: string,
  at: number,
  data: string,
): FileResult<number> {
  return modifyPath(context, path, true, (files, real) => {
    checkWriteLimits(context, files, real, data, true);
    return files.writeAt(context.ctx, context.host, real, at, data);
  });
}

/** Sets a file's length. */
export function resizeFile(context: PathContext, path: string, sizeBytes: number): FileResult<void> {
  return modifyPath(context, path, true, (files, real) =>
    files.resize(context.ctx, context.host, real, sizeBytes),
  );
}

/** Clones a file by sharing its blocks. Returns undefined if the file systems involved cannot do that. */
export function cloneFile(context: PathContext, from: string, to: string): FileResult<void> | undefined {
  const [source, target] = [realPath(context, from), realPath(context, to)];
  if (!source.ok || !target.ok) return undefined;
  const [one, other] = [locate(context, source.value), locate(context, target.value)];
  return one.files === other.files
    ? one.files.clone?.(context.ctx, context.host, one.path, other.path)
    : undefined;
}

export function makeDirectory(context: PathContext, path: string): FileResult<void> {
  return modifyPath(context, path.replace(/(?<=.)\/+$/, ''), false, (files, real) =>
    files.makeDirectory(context.ctx, context.host, real),
  );
}

/** Removes a file, a link or an empty directory. */
export function removeFile(context: PathContext, path: string): FileResult<void> {
  return modifyPath(context, path, false, (files, real) =>
    real === CLUSTER_MOUNT ? { ok: false, errno: 'EBUSY' } : files.remove(context.ctx, context.host, real),
  );
}

/** Renames a file. Across file systems, it is copied and then removed. */
export function renameFile(context: PathContext, from: string, to: string): FileResult<void> {
  const source = realPath(context, from, false);
  if (!source.ok) return source;
  const target = realPath(context, to, false);
  if (!target.ok) return target;
  const [one, other] = [locate(context, source.value), locate(context, target.value)];
  checkChangeLimits(context, one.files, one.path);
  if (one.files === other.files) return one.files.rename(context.ctx, context.host, one.path, other.path);
  const text = readFile(context, from);
  if (!text.ok) return text;
  const written = writeFile(context, to, text.value);
  return written.ok ? removeFile(context, from) : written;
}

/** Sets the modification time to now. */
export function touchFile(context: PathContext, path: string): FileResult<void> {
  return modifyPath(context, path, true, (files, real) => files.setTimes(context.ctx, context.host, real));
}

export function changeMode(context: PathContext, path: string, mode: number): FileResult<void> {
  return modifyPath(context, path, true, (files, real) => files.chmod(context.ctx, context.host, real, mode));
}

export function linkFile(context: PathContext, target: string, path: string): FileResult<void> {
  return modifyPath(context, path, false, (files, real) =>
    files.symlink(context.ctx, context.host, target, real),
  );
}

/** Checks whether the path is an existing directory. */
export function isDirectory(context: PathContext, path: string): boolean {
  const found = statFile(context, path);
  return found.ok && found.value.kind === 'directory';
}

/** Splits a path into its directory and last component, without resolving it. */
export function splitPath(path: string): { readonly directory: string; readonly name: string } {
  const at = path.lastIndexOf('/');
  return { directory: at < 0 ? '' : path.slice(0, at + 1), name: path.slice(at + 1) };
}
