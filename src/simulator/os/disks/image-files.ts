/** A file with an ext4 file system in it: what the file contains says which files there are. */
import { remembering } from '../../kernel/remembering.ts';
import { joinContent, piecesOf, recordContent, zeroContent } from '../files/content.ts';
import type { FileNode } from '../types.ts';
import { ext4Space, lostAndFound } from './disk-file-systems.ts';

/** A file system as its image has it. */
export interface ImageTree {
  readonly uuid: string;
  /** By path from its root; the root itself is `/`. */
  readonly files: Readonly<Record<string, FileNode>>;
}

const none: { readonly tree?: ImageTree } = {};

function isTree(value: unknown): value is ImageTree {
  return typeof value === 'object' && value !== null && 'uuid' in value && 'files' in value;
}

const read = remembering((content): { readonly tree?: ImageTree } => {
  const [first] = piecesOf(content);
  if (first?.kind !== 'record' || first.from !== 0 || first.bytes !== first.total) return none;
  const value: unknown = JSON.parse(first.json);
  return isTree(value) ? { tree: value } : none;
}, 32);

/** The file system that an image begins with; undefined where there is none. */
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
  read.know(content, { tree });
  return content;
}

/** A new ext4 file system with these files beside its own directory. */
export function newImageTree(
  uuid: string,
  files: Readonly<Record<string, FileNode>>,
  nowMs: number,
): ImageTree {
  const own = lostAndFound(nowMs);
  return { uuid, files: { '/': { ...own, mode: 0o755 }, '/lost+found': own, ...files } };
}
