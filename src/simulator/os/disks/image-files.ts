/** Encodes the file tree of an ext4 file system as the content of a disk image, and decodes it. */

import { memoize } from '../../kernel/memoize.ts';
import { byteLength, joinContent, piecesOf, recordContent, zeroContent } from '../files/content.ts';
import { MIN_FREE_BYTES } from '../space-check.ts';
import type { FileNode } from '../types.ts';
import { ext4Space, lostAndFound } from './disk-file-systems.ts';

/** The file system stored in an image. */
export interface ImageTree {
  readonly uuid: string;
  /** The files by absolute path within the image, including `/`. */
  readonly files: Readonly<Record<string, FileNode>>;
}

const none: { readonly tree?: ImageTree } = {};

function isTree(value: unknown): value is ImageTree {
  return typeof value === 'object' && value !== null && 'uuid' in value && 'files' in value;
}

const read = memoize((content): { readonly tree?: ImageTree } => {
  const [first] = piecesOf(content);
  if (first?.kind !== 'record' || first.from !== 0 || first.bytes !== first.total) return none;
  const value: unknown = JSON.parse(first.json);
  return isTree(value) ? { tree: value } : none;
}, 32);

/** Decodes the file system at the start of an image; undefined if there is none. */
export function treeOfImage(content: string): ImageTree | undefined {
  return read(content).tree;
}

/** An image of this size with these files; undefined when it is too small for them. */
export function imageOf(tree: ImageTree, sizeBytes: number): string | undefined {
  const { usedBytes } = ext4Space(Object.values(tree.files), sizeBytes);
  if (usedBytes > sizeBytes) return undefined;
  const content = joinContent(
    recordContent(JSON.stringify(tree), usedBytes),
    zeroContent(sizeBytes - usedBytes),
  );
  read.prime(content, { tree });
  return content;
}

/** Creates an ext4 file system with these files, a root directory and `lost+found`. */
export function newImageTree(
  uuid: string,
  files: Readonly<Record<string, FileNode>>,
  nowMs: number,
): ImageTree {
  const own = lostAndFound(nowMs);
  return { uuid, files: { '/': { ...own, mode: 0o755 }, '/lost+found': own, ...files } };
}

/** Whether the image holds a file system that has no space left. */
export function holdsFullFileSystem(content: string): boolean {
  const tree = treeOfImage(content);
  if (!tree) return false;
  return ext4Space(Object.values(tree.files), byteLength(content)).freeBytes < MIN_FREE_BYTES;
}
