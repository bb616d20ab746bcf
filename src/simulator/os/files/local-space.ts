/** Tracks the used and free space on a host's root file system. */

import { ext4Bytes } from '../disks/ext4.ts';
import { rootBytes } from '../disks/system-disk.ts';
import type { FileNode, OsWorld } from '../types.ts';
import { appendContent, byteLength, piecesOf } from './content.ts';
import { updateIndex } from './directory-index.ts';

/** The size of the installed system, apart from the simulated files. */
const SYSTEM_BYTES = 4 * 2 ** 30;
const BLOCK_BYTES = 4096;

/** The sizes of long files and of logs. File nodes are immutable, so entries stay valid. */
const sizes = new WeakMap<FileNode, number>();

/** The file size that `stat` reports, in bytes. */
export function fileBytes(node: FileNode): number {
  const known = sizes.get(node);
  if (known !== undefined) return known;
  const counted = byteLength(node.content);
  if (node.content.length > BLOCK_BYTES) sizes.set(node, counted);
  return counted;
}

/** Returns the file with `text` appended. The cached size is updated without recounting. */
export function withAppendedText(node: FileNode, text: string): FileNode {
  const appended = { ...node, content: appendContent(node.content, text) };
  sizes.set(appended, fileBytes(node) + byteLength(text));
  return appended;
}

/** Copies the cached size of `same`, a node of equal length, to `node`. */
export function withCachedSize(node: FileNode, same: FileNode): FileNode {
  const known = sizes.get(same);
  if (known !== undefined) sizes.set(node, known);
  return node;
}

/** The disk space of a file, rounded up to whole blocks. The zeros of a sparse file are holes. */
export function allocatedBytes(node: FileNode): number {
  let bytes = fileBytes(node);
  if (node.isSparse)
    for (const piece of piecesOf(node.content)) bytes -= piece.kind === 'zero' ? piece.bytes : 0;
  return Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES;
}

type Files = Readonly<Record<string, FileNode>>;

/** The allocated bytes of each file tree, computed on first use and then updated incrementally. */
const sums = new WeakMap<Files, number>();

function filesBytes(files: Files): number {
  const known = sums.get(files);
  if (known !== undefined) return known;
  let sum = 0;
  for (const node of Object.values(files)) sum += allocatedBytes(node);
  sums.set(files, sum);
  return sum;
}

function countChange(files: Files, old: FileNode | undefined, node: FileNode | undefined): void {
  const sum = sums.get(files);
  if (sum === undefined) return;
  sums.set(files, sum + (node ? allocatedBytes(node) : 0) - (old ? allocatedBytes(old) : 0));
}

/** Adds or replaces a file, updating the space total and the directory index. */
export function placeFile(files: Record<string, FileNode>, path: string, node: FileNode): void {
  countChange(files, files[path], node);
  updateIndex(files, path, node);
  files[path] = node;
}

/** Removes a file, updating the space total and the directory index. */
export function dropFile(files: Record<string, FileNode>, path: string): void {
  countChange(files, files[path], undefined);
  updateIndex(files, path, undefined);
  delete files[path];
}

/** The free bytes on the file system that holds these files. */
export function freeBytes(world: OsWorld, host: string, files: Files): number {
  const disk = world.hardware.hosts[host]?.systemDisk;
  const capacityBytes = world.os[host]?.roomBytes ?? (disk ? ext4Bytes(rootBytes(disk)) - SYSTEM_BYTES : 0);
  return Math.max(0, capacityBytes - filesBytes(files));
}

export function isRootFull(world: OsWorld, host: string): boolean {
  const os = world.os[host];
  return os !== undefined && (os.isRootDatasetFull ?? freeBytes(world, host, os.files) === 0);
}

/** The used and free bytes of the root file system. Files on other mounted disks do not count. */
export function rootSpace(
  world: OsWorld,
  host: string,
): { readonly usedBytes: number; readonly freeBytes: number } {
  const { files = {}, mounts = [] } = world.os[host] ?? {};
  const isOnRoot = (path: string) => !mounts.some(({ target }) => path.startsWith(`${target}/`));
  const own =
    mounts.length === 0
      ? files
      : Object.fromEntries(Object.entries(files).filter(([path]) => isOnRoot(path)));
  return { usedBytes: SYSTEM_BYTES + filesBytes(own), freeBytes: freeBytes(world, host, own) };
}
