/** The file system operations on /etc/pve, with the error codes of pmxcfs. */
import type { Context } from '../kernel/types.ts';
import {
  byteLength,
  joinContent,
  overwriteContent,
  resizeContent,
  sliceContent,
} from '../os/files/content.ts';
import type { Errno, FileResult, FileStat, FileSystem } from '../os/types.ts';
import { databaseErrorOf, hasQuorum, type RunningPmxcfs, runningPmxcfs } from './cluster-status.ts';
import {
  childNames,
  entryAt,
  FILE_BYTES_MAX,
  INODES_MAX,
  isDirectory,
  parentOf,
  TOTAL_BYTES_MAX,
  totalBytes,
} from './database.ts';
import { failDatabase } from './database-failure.ts';
import { statusOf } from './file-status.ts';
import { GENERATED_FILES, isGeneratedFile } from './generated-files.ts';
import { isVmidFree } from './guests.ts';
import { isPrivate, LINK_NAMES, linkTarget, relativePath, resolveLinks } from './paths.ts';
import { commitDirectory, commitFile, commitMove, commitRemoval } from './replicate.ts';
import { isTokenLost } from './token.ts';
import type { PmxcfsWorld } from './types.ts';

const done: FileResult<void> = { ok: true, value: undefined };

function refuse(errno: Errno): { readonly ok: false; readonly errno: Errno } {
  return { ok: false, errno };
}

interface ResolvedPath {
  readonly running: RunningPmxcfs;
  readonly path: string;
}

function locate(
  world: PmxcfsWorld,
  host: string,
  absolute: string,
  followLast: boolean,
): ResolvedPath | undefined {
  const running = runningPmxcfs(world, host);
  return running && { running, path: resolveLinks(host, relativePath(absolute), followLast) };
}

/**
 * The error for a write at this moment, if any. EACCES: there is no quorum. EIO, EBUSY: see `databaseErrorOf`.
 * EPERM: the write hung until quorum was lost, or the Corosync token is lost and the caller did not wait for it.
 */
function refusalOfWrites<W extends PmxcfsWorld>(
  ctx: Context<W>,
  { running }: ResolvedPath,
): Errno | undefined {
  if (running.process.failedWrites > 0) {
    running.process.failedWrites -= 1;
    return 'EPERM';
  }
  if (!hasQuorum(ctx.world, running.host)) return 'EACCES';
  if (isTokenLost(ctx.world, running.host)) return 'EPERM';
  const error = databaseErrorOf(ctx.world, running.host);
  if (error) failDatabase(ctx, running.host);
  return error;
}

/** The error for creating an entry at this path, if any. Quorum is checked separately. */
function refusalOfCreation({ running, path }: ResolvedPath): Errno | undefined {
  const { database } = running.pmxcfs;
  const parent = parentOf(path);
  if (!isDirectory(database, parent)) return entryAt(database, parent) === undefined ? 'ENOENT' : 'ENOTDIR';
  if (Object.keys(database.entries).length >= INODES_MAX) return 'ENOSPC';
  return undefined;
}

/** Stores `content` within the size limits. `text` is the part that was actually written. */
function writeContent<W extends PmxcfsWorld>(
  ctx: Context<W>,
  { running, path }: ResolvedPath,
  content: string,
  text: string,
): FileResult<void> {
  const { database } = running.pmxcfs;
  const others = totalBytes(database) - byteLength(entryAt(database, path)?.content ?? '');
  if (others + byteLength(content) > TOTAL_BYTES_MAX) return refuse('ENOSPC');
  if (byteLength(content) <= FILE_BYTES_MAX) {
    commitFile(ctx, running.host, path, content, text);
    return done;
  }
  commitFile(ctx, running.host, path, sliceContent(content, 0, FILE_BYTES_MAX), text);
  return refuse('EFBIG');
}

/** Writes `text` to a file, creating it if necessary. `make` computes the new content from the old. */
function change<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  path: string,
  text: string,
  make: (before: string) => string,
): FileResult<void> {
  const resolved = locate(ctx.world, host, path, true);
  if (resolved === undefined) return refuse('ENOENT');
  const { database } = resolved.running.pmxcfs;
  if (resolved.path === '' || isDirectory(database, resolved.path)) return refuse('EISDIR');
  if (isGeneratedFile(resolved.path)) return refuse('EACCES');
  const before = entryAt(database, resolved.path);
  const refusal =
    (before === undefined ? refusalOfCreation(resolved) : undefined) ??
    refusalOfWrites(ctx, resolved) ??
    (before === undefined && !isVmidFree(database, resolved.path) ? 'EEXIST' : undefined);
  if (refusal !== undefined) return refuse(refusal);
  return writeContent(ctx, resolved, make(before?.content ?? ''), text);
}

function refusalOfMove(from: ResolvedPath, to: ResolvedPath): Errno | undefined {
  const { database } = from.running.pmxcfs;
  const target = entryAt(database, to.path);
  const isTargetDirectory = target?.kind === 'directory';
  if (isTargetDirectory && entryAt(database, from.path)?.kind !== 'directory') return 'EISDIR';
  if (isTargetDirectory && childNames(database, to.path).length > 0) return 'ENOTEMPTY';
  if (!isVmidFree(database, to.path, from.path)) return 'EEXIST';
  return refusalOfCreation(to);
}

/** The cluster file system, with the operations that the shell uses. All errors are as recorded from pmxcfs 9.1.6. */
export const clusterFileSystem: FileSystem<Context<PmxcfsWorld>> = {
  stat(ctx, host, path, followLink): FileResult<FileStat> {
    const resolved = locate(ctx.world, host, path, followLink);
    const status = resolved && statusOf(ctx.world, resolved.running, resolved.path);
    return status === undefined ? refuse('ENOENT') : { ok: true, value: status };
  },

  list(ctx, host, path) {
    const resolved = locate(ctx.world, host, path, true);
    if (resolved === undefined) return refuse('ENOENT');
    const { database } = resolved.running.pmxcfs;
    if (!isDirectory(database, resolved.path)) {
      return refuse(
        statusOf(ctx.world, resolved.running, resolved.path) === undefined ? 'ENOENT' : 'ENOTDIR',
      );
    }
    const own = childNames(database, resolved.path);
    return {
      ok: true,
      value: resolved.path === '' ? [...GENERATED_FILES, ...LINK_NAMES, ...own].sort() : own,
    };
  },

  read(ctx, host, path) {
    const resolved = locate(ctx.world, host, path, true);
    const status = resolved && statusOf(ctx.world, resolved.running, resolved.path);
    if (status === undefined) return refuse('ENOENT');
    return status.kind === 'directory' ? refuse('EISDIR') : { ok: true, value: status.content };
  },

  write(ctx, host, path, text, append) {
    return change(ctx, host, path, text, (before) => joinContent(append ? before : '', text));
  },

  writeAt(ctx, host, path, at, part) {
    const changed = change(ctx, host, path, part, (before) => overwriteContent(before, at, part));
    return changed.ok ? { ok: true, value: byteLength(part) } : changed;
  },

  resize(ctx, host, path, sizeBytes) {
    return change(ctx, host, path, '', (before) => resizeContent(before, sizeBytes));
  },

  makeDirectory(ctx, host, path) {
    const resolved = locate(ctx.world, host, path, false);
    if (resolved === undefined) return refuse('ENOENT');
    if (statusOf(ctx.world, resolved.running, resolved.path) !== undefined) return refuse('EEXIST');
    const refusal = refusalOfCreation(resolved) ?? refusalOfWrites(ctx, resolved);
    if (refusal !== undefined) return refuse(refusal);
    commitDirectory(ctx, host, resolved.path);
    return done;
  },

  remove(ctx, host, path) {
    const resolved = locate(ctx.world, host, path, false);
    const status = resolved && statusOf(ctx.world, resolved.running, resolved.path);
    if (resolved === undefined || status === undefined) return refuse('ENOENT');
    if (resolved.path === '') return refuse('EBUSY');
    if (isGeneratedFile(resolved.path) || linkTarget(host, resolved.path) !== undefined)
      return refuse('EACCES');
    const hasChildren = childNames(resolved.running.pmxcfs.database, resolved.path).length > 0;
    const refusal = refusalOfWrites(ctx, resolved) ?? (hasChildren ? 'ENOTEMPTY' : undefined);
    if (refusal !== undefined) return refuse(refusal);
    commitRemoval(ctx, host, resolved.path);
    return done;
  },

  rename(ctx, host, from, to) {
    const source = locate(ctx.world, host, from, false);
    const target = locate(ctx.world, host, to, false);
    const isThere = entryAt(source?.running.pmxcfs.database, source?.path ?? '') !== undefined;
    if (source === undefined || target === undefined || !isThere) return refuse('ENOENT');
    const refusal = refusalOfWrites(ctx, source) ?? refusalOfMove(source, target);
    if (refusal !== undefined) return refuse(refusal);
    if (source.path !== target.path) commitMove(ctx, host, source.path, target.path);
    return done;
  },

  setTimes(ctx, host, path) {
    const resolved = locate(ctx.world, host, path, true);
    const entry = entryAt(resolved?.running.pmxcfs.database, resolved?.path ?? '');
    if (resolved === undefined || entry === undefined) return refuse('ENOENT');
    const refusal = refusalOfWrites(ctx, resolved);
    if (refusal !== undefined) return refuse(refusal);
    if (entry.kind === 'file') commitFile(ctx, host, resolved.path, entry.content, '');
    return done;
  },

  chmod(ctx, host, path, mode) {
    const resolved = locate(ctx.world, host, path, true);
    const status = resolved && statusOf(ctx.world, resolved.running, resolved.path);
    if (resolved === undefined || status === undefined) return refuse('ENOENT');
    const allowed = isPrivate(resolved.path) ? 0o600 : 0o640;
    return mode === allowed ? done : refuse('EPERM');
  },

  symlink() {
    return refuse('ENOSYS');
  },
};
