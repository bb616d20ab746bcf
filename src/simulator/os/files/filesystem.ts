/** The local file system of a host, stored in `world.os[host].files`, with Linux's semantics and error codes. */

import { textSeed } from '../../kernel/random.ts';
import type { Context } from '../../kernel/types.ts';
import { watchImageSpace } from '../space-check.ts';
import type { Errno, FileNode, FileResult, FileStat, FileSystem, OsHost, OsWorld } from '../types.ts';
import { byteLength, joinContent, overwriteContent, resizeContent, sliceContent } from './content.ts';
import { namesIn, subdirectoryCount } from './directory-index.ts';
import {
  allocatedBytes,
  dropFile,
  fileBytes,
  freeBytes,
  placeFile,
  withAppendedText,
  withCachedSize,
} from './local-space.ts';
import { join, normalise, parentOf } from './paths.ts';

type OsContext = Context<OsWorld>;
type Files = OsHost['files'];

/** Symbolic links followed on the way to one file before the kernel gives up (`path_resolution(7)`). */
const LINKS_MAX = 40;
const DIRECTORY_BYTES = 4096;

function fail(errno: Errno): { readonly ok: false; readonly errno: Errno } {
  return { ok: false, errno };
}

function done<T>(value: T): { readonly ok: true; readonly value: T } {
  return { ok: true, value };
}

function filesOf(ctx: OsContext, host: string): Files {
  return ctx.world.os[host]?.files ?? {};
}

/** Resolves the symbolic links in a path. The last component need not exist. */
function resolve(files: Files, path: string, followLast: boolean, linksLeft = LINKS_MAX): FileResult<string> {
  const names = normalise(path).split('/').slice(1);
  let at = '/';
  for (const [index, name] of names.entries()) {
    if (name === '') break;
    const next = join(at, name);
    const node = files[next];
    const isLast = index === names.length - 1;
    if (node?.kind === 'symlink' && (!isLast || followLast)) {
      if (linksLeft === 0) return fail('ELOOP');
      const rest = names.slice(index + 1).join('/');
      return resolve(files, normalise(`${normalise(node.content, at)}/${rest}`), followLast, linksLeft - 1);
    }
    if (!isLast && !node) return fail('ENOENT');
    if (!isLast && node?.kind !== 'directory') return fail('ENOTDIR');
    at = next;
  }
  return done(at);
}

/** A stable inode number, derived from the FNV-1a hash of the path. */
function inodeOf(path: string): number {
  return (textSeed(path) >>> 8) + 2;
}

function linkCount(files: Files, path: string, node: FileNode): number {
  if (node.kind !== 'directory') return 1;
  return 2 + subdirectoryCount(files, path);
}

function freeBytesOn(ctx: OsContext, host: string): number {
  return freeBytes(ctx.world, host, filesOf(ctx, host));
}

function touchParent(ctx: OsContext, files: Files, path: string): void {
  const parent = files[parentOf(path)];
  if (parent)
    placeFile(files, parentOf(path), withCachedSize({ ...parent, modifiedAtMs: ctx.nowMs }, parent));
}

function put(ctx: OsContext, host: string, path: string, node: Omit<FileNode, 'modifiedAtMs'>): FileNode {
  const files = filesOf(ctx, host);
  if (!files[path]) touchParent(ctx, files, path);
  const placed = { ...node, modifiedAtMs: ctx.nowMs };
  placeFile(files, path, placed);
  return placed;
}

const ROOT_OWNED = { owner: 'root', group: 'root' } as const;

/** Resolves the path of a file that is opened for writing. The file itself need not exist. */
function resolveForWriting(ctx: OsContext, host: string, path: string): FileResult<string> {
  const files = filesOf(ctx, host);
  const resolved = resolve(files, path, true);
  if (!resolved.ok) return resolved;
  if (files[resolved.value]?.kind === 'directory') return fail('EISDIR');
  const isPossible = files[resolved.value] || files[parentOf(resolved.value)]?.kind === 'directory';
  return isPossible ? resolved : fail('ENOENT');
}

function ownersOf(old: FileNode | undefined): Pick<FileNode, 'mode' | 'owner' | 'group'> {
  return old ? { mode: old.mode, owner: old.owner, group: old.group } : { mode: 0o644, ...ROOT_OWNED };
}

function replaceNode(ctx: OsContext, files: Files, path: string, node: FileNode): void {
  placeFile(files, path, withCachedSize({ ...node, modifiedAtMs: ctx.nowMs }, node));
}

/** The number of bytes of `part` that fit into an existing file. Overwriting needs no extra space, except in holes. */
function fittingBytes(old: FileNode, at: number, part: string, availableBytes: number): number {
  const all = byteLength(part);
  if (!old.isSparse) return all - Math.max(0, at + all - Math.max(at, fileBytes(old))) + availableBytes;
  const fits = (bytes: number) => {
    const content = overwriteContent(old.content, at, sliceContent(part, 0, bytes));
    return allocatedBytes({ ...old, content }) - allocatedBytes(old) <= availableBytes;
  };
  if (fits(all)) return all;
  let [low, high] = [0, all];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (fits(middle)) low = middle;
    else high = middle;
  }
  return low;
}

/** The local file system. Paths are absolute. Everything runs as root, so permissions are not checked. */
export const localFileSystem: FileSystem<OsContext> = {
  stat(ctx, host, path, followLink) {
    const files = filesOf(ctx, host);
    const resolved = resolve(files, path, followLink);
    if (!resolved.ok) return resolved;
    const node = files[resolved.value];
    if (!node) return fail('ENOENT');
    const sizeBytes = node.kind === 'directory' ? DIRECTORY_BYTES : fileBytes(node);
    const links = linkCount(files, resolved.value, node);
    const blocks = node.kind === 'file' ? { blocks: allocatedBytes(node) / 512 } : {};
    return done<FileStat>({
      ...node,
      path: resolved.value,
      sizeBytes,
      ...blocks,
      inode: inodeOf(resolved.value),
      links,
    });
  },

  list(ctx, host, path) {
    const found = localFileSystem.stat(ctx, host, path, true);
    if (!found.ok) return found;
    if (found.value.kind !== 'directory') return fail('ENOTDIR');
    return done(namesIn(filesOf(ctx, host), found.value.path));
  },

  read(ctx, host, path) {
    const found = localFileSystem.stat(ctx, host, path, true);
    if (!found.ok) return found;
    return found.value.kind === 'directory' ? fail('EISDIR') : done(found.value.content);
  },

  write(ctx, host, path, text, append) {
    const resolved = resolveForWriting(ctx, host, path);
    if (!resolved.ok) return resolved;
    const files = filesOf(ctx, host);
    const { value: real } = resolved;
    const old = files[real];
    const writableBytes = freeBytesOn(ctx, host) + (append || !old ? 0 : allocatedBytes(old));
    const fits = byteLength(text) <= writableBytes ? text : sliceContent(text, 0, writableBytes);
    if (append && old) replaceNode(ctx, files, real, withAppendedText(old, fits));
    else put(ctx, host, real, { ...ownersOf(old), kind: 'file', content: joinContent(fits) });
    watchImageSpace(ctx, host);
    return fits === text ? done(undefined) : fail('ENOSPC');
  },

  writeAt(ctx, host, path, at, part) {
    const resolved = resolveForWriting(ctx, host, path);
    if (!resolved.ok) return resolved;
    const files = filesOf(ctx, host);
    const old = files[resolved.value];
    if (!old) return fail('ENOENT');
    const writableBytes = fittingBytes(old, at, part, freeBytesOn(ctx, host));
    if (writableBytes <= 0 && part !== '') return fail('ENOSPC');
    const fits = byteLength(part) <= writableBytes ? part : sliceContent(part, 0, writableBytes);
    const gap = at > fileBytes(old) ? { isSparse: true as const } : {};
    const content = overwriteContent(old.content, at, fits);
    replaceNode(ctx, files, resolved.value, { ...old, ...gap, content });
    watchImageSpace(ctx, host);
    return done(byteLength(fits));
  },

  resize(ctx, host, path, sizeBytes) {
    const opened = localFileSystem.write(ctx, host, path, '', true);
    if (!opened.ok) return opened;
    const resolved = resolveForWriting(ctx, host, path);
    const old = resolved.ok ? filesOf(ctx, host)[resolved.value] : undefined;
    if (!resolved.ok || !old) return fail('ENOENT');
    const hole = sizeBytes > fileBytes(old) ? { isSparse: true as const } : {};
    const content = resizeContent(old.content, sizeBytes);
    replaceNode(ctx, filesOf(ctx, host), resolved.value, { ...old, ...hole, content });
    return done(undefined);
  },

  makeDirectory(ctx, host, path) {
    const files = filesOf(ctx, host);
    const resolved = resolve(files, path, false);
    if (!resolved.ok) return resolved;
    if (files[resolved.value]) return fail('EEXIST');
    if (files[parentOf(resolved.value)]?.kind !== 'directory') return fail('ENOENT');
    put(ctx, host, resolved.value, { kind: 'directory', content: '', mode: 0o755, ...ROOT_OWNED });
    return done(undefined);
  },

  remove(ctx, host, path) {
    const files = filesOf(ctx, host);
    const resolved = resolve(files, path, false);
    if (!resolved.ok) return resolved;
    const node = files[resolved.value];
    if (!node) return fail('ENOENT');
    if (resolved.value === '/') return fail('EBUSY');
    if (node.kind === 'directory' && namesIn(files, resolved.value).length > 0) return fail('ENOTEMPTY');
    dropFile(files, resolved.value);
    touchParent(ctx, files, resolved.value);
    return done(undefined);
  },

  rename(ctx, host, from, to) {
    const files = filesOf(ctx, host);
    const source = resolve(files, from, false);
    if (!source.ok) return source;
    const target = resolve(files, to, false);
    if (!target.ok) return target;
    const node = files[source.value];
    const old = files[target.value];
    if (!node || files[parentOf(target.value)]?.kind !== 'directory') return fail('ENOENT');
    if (source.value === target.value) return done(undefined);
    if (source.value === '/' || target.value === '/') return fail('EBUSY');
    if (`${target.value}/`.startsWith(`${source.value}/`)) return fail('EINVAL');
    if (old?.kind === 'directory' && node.kind !== 'directory') return fail('EISDIR');
    if (old && old.kind !== 'directory' && node.kind === 'directory') return fail('ENOTDIR');
    if (old?.kind === 'directory' && namesIn(files, target.value).length > 0) return fail('ENOTEMPTY');
    moveTree(files, source.value, target.value);
    touchParent(ctx, files, source.value);
    touchParent(ctx, files, target.value);
    return done(undefined);
  },

  setTimes(ctx, host, path) {
    const files = filesOf(ctx, host);
    const resolved = resolve(files, path, true);
    if (!resolved.ok) return resolved;
    const node = files[resolved.value];
    if (!node) return fail('ENOENT');
    replaceNode(ctx, files, resolved.value, node);
    return done(undefined);
  },

  chmod(ctx, host, path, mode) {
    const files = filesOf(ctx, host);
    const resolved = resolve(files, path, true);
    if (!resolved.ok) return resolved;
    const node = files[resolved.value];
    if (!node) return fail('ENOENT');
    placeFile(files, resolved.value, withCachedSize({ ...node, mode }, node));
    return done(undefined);
  },

  symlink(ctx, host, target, path) {
    const files = filesOf(ctx, host);
    const resolved = resolve(files, path, false);
    if (!resolved.ok) return resolved;
    if (files[resolved.value]) return fail('EEXIST');
    if (files[parentOf(resolved.value)]?.kind !== 'directory') return fail('ENOENT');
    put(ctx, host, resolved.value, { kind: 'symlink', content: target, mode: 0o777, ...ROOT_OWNED });
    return done(undefined);
  },
};

function moveTree(files: Files, from: string, to: string): void {
  const node = files[from];
  if (!node) return;
  dropFile(files, from);
  placeFile(files, to, node);
  for (const name of namesIn(files, from)) moveTree(files, join(from, name), join(to, name));
}
