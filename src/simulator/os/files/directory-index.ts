/** An index of a host's flat file table by directory, so that no lookup has to scan all files. */

import type { FileNode } from '../types.ts';
import { parentOf } from './paths.ts';

type Files = Readonly<Record<string, FileNode>>;

interface Directory {
  readonly names: Set<string>;
  subdirectories: number;
}

interface Index {
  readonly directories: Map<string, Directory>;
  count: number;
}

/** The index of each file table. It is built on first use, then kept current by `updateIndex`. */
const indexes = new WeakMap<Files, Index>();

function record(index: Index, path: string, node: FileNode, change: 1 | -1): void {
  if (path === '/') return;
  const parent = parentOf(path);
  const directory = index.directories.get(parent) ?? { names: new Set(), subdirectories: 0 };
  index.directories.set(parent, directory);
  directory.names[change > 0 ? 'add' : 'delete'](path.slice(path.lastIndexOf('/') + 1));
  if (node.kind === 'directory') directory.subdirectories += change;
  index.count += change;
}

function indexOf(files: Files): Index {
  let index = indexes.get(files);
  if (!index) {
    index = { directories: new Map(), count: 0 };
    for (const [path, node] of Object.entries(files)) record(index, path, node, 1);
    indexes.set(files, index);
  }
  return index;
}

/**
 * Updates the index for a file that is added, replaced or removed (`node` is undefined). Call it before changing
 * `files[path]`.
 */
export function updateIndex(files: Files, path: string, node: FileNode | undefined): void {
  const index = indexes.get(files);
  const old = files[path];
  if (!index || old?.kind === node?.kind) return;
  if (old) record(index, path, old, -1);
  if (node) record(index, path, node, 1);
}

export function namesIn(files: Files, directory: string): string[] {
  return [...(indexOf(files).directories.get(directory)?.names ?? [])].sort();
}

export function subdirectoryCount(files: Files, directory: string): number {
  return indexOf(files).directories.get(directory)?.subdirectories ?? 0;
}

export function fileCount(files: Files): number {
  return indexOf(files).count;
}
