/** How much room files take on the root file system of a host, and how much is left. */

import { ext4Bytes } from '../disks/ext4.ts';
import { rootBytes } from '../disks/system-disk.ts';
import type { FileNode, OsWorld } from '../types.ts';
import { appendContent, byteLength, piecesOf } from './content.ts';
import { updateIndex } from './directory-index.ts';

/** What the installed system takes beside the files that are shown. */
const SYSTEM_BYTES = 4 * 2 ** 30;
const BLOCK_BYTES = 4096;

/** Sizes that were counted once: a file's node is replaced, never changed. */
const sizes = new WeakMap<FileNode, number>();

/** What `stat` gives as the size of a file, in bytes. */
export function fileBytes(node: FileNode): number {
  const known = sizes.get(node);
  if (known !== undefined) return known;
  const counted = byteLength(node.content);
  sizes.set(node, counted);
  return counted;
}

/** The file with more at its end; it is not counted anew as a whole. */
export function appendedTo(node: FileNode, text: string): FileNode {
  const appended = { ...node, content: appendContent(node.content, text) };
  sizes.set(appended, fileBytes(node) + byteLength(text));
  return appended;
}

/** Says that this node is as long as that one. */
export function keptSize(node: FileNode, same: FileNode): FileNode {
  const known = sizes.get(same);
  if (known !== undefined) sizes.set(node, known);
  return node;
}

/** What it takes of the disk, in whole blocks; the zeros of a sparse file are holes. */
export function allocatedBytes(node: FileNode): number {
  let bytes = fileBytes(node);
  if (node.isSparse)
    for (const piece of piecesOf(node.content)) bytes -= piece.kind === 'zero' ? piece.bytes : 0;
  return Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES;
}

type Files = Readonly<Record<string, FileNode>>;

/** What all files of a tree take, where it was asked for: counted once, and kept up to date from then on. */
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

/** Puts a file into a tree, in place of what was there. */
export function placeFile(files: Record<string, FileNode>, path: string, node: FileNode): void {
  countChange(files, files[path], node);
  updateIndex(files, path, node);
  files[path] = node;
}

/** Takes a file out of a tree. */
export function dropFile(files: Record<string, FileNode>, path: string): void {
  countChange(files, files[path], undefined);
  updateIndex(files, path, undefined);
  delete files[path];
}

/** What is left for files where all of these lie, in bytes. */
export function freeBytes(world: OsWorld, host: string, files: Files): number {
  const disk = world.hardware.hosts[host]?.systemDisk;
  const roomBytes = world.os[host]?.roomBytes ?? (disk ? ext4Bytes(rootBytes(disk)) - SYSTEM_BYTES : 0);
  return Math.max(0, roomBytes - filesBytes(files));
}

/** What is taken and what is left of the root file system. Files on other disks that are mounted do not count. */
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
