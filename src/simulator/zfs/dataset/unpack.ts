/** Writes many files to a file system at once, as when unpacking an archive. */
import { byteLength } from '../../os/files/content.ts';
import type { FileNode } from '../../os/types.ts';
import type { ObjectTree } from '../blocks/types.ts';
import type { ZfsContext } from '../pool-state.ts';
import { changeContentNow } from '../txg.ts';
import type { Pool } from '../types.ts';
import { sizeProperty } from './effective.ts';
import { bytesLeft } from './free-space.ts';
import { replaceContent } from './object-change.ts';
import { newObject, withObject } from './tree-change.ts';

/** The files to write, keyed by path below the mount point without a leading slash. */
export type FilesToUnpack = Readonly<Record<string, FileNode>>;

/** Size of everything that is in the files, in bytes. */
function unpackedBytes(files: FilesToUnpack): number {
  return Object.values(files).reduce((sum, { content }) => sum + byteLength(content), 0);
}

/** Writes the files and commits them to disk. Returns false if there is not enough space. */
export function unpackInto(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  dataset: string,
  files: FilesToUnpack,
): boolean {
  if (bytesLeft(pool, dataset) <= unpackedBytes(files)) return false;
  const recordBytes = sizeProperty(pool, dataset, 'recordsize');
  const put = (tree: ObjectTree, path: string, { kind, content, mode, owner, group }: FileNode) => {
    const object = { ...newObject(tree.nextObjectId, kind, mode, ctx.nowMs), owner, group };
    const filled =
      kind === 'file' ? replaceContent(object, content, recordBytes, ctx.nowMs) : { ...object, content };
    return withObject(tree, path, filled);
  };
  changeContentNow(ctx, host, pool, (datasets) => {
    const found = datasets[dataset];
    if (!found) return datasets;
    const head = Object.keys(files)
      .sort()
      .reduce((tree, path) => (files[path] ? put(tree, path, files[path]) : tree), found.head);
    return { ...datasets, [dataset]: { ...found, head } };
  });
  return true;
}
