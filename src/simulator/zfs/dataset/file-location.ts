/** Resolves paths to locations in mounted datasets, with helpers for writing there. */
import { byteLength } from '../../os/files/content.ts';
import type { Errno, FileResult } from '../../os/types.ts';
import type { ObjectTree, StoredObject } from '../blocks/types.ts';
import type { Dataset } from '../dataset-types.ts';
import type { ZfsContext } from '../pool-state.ts';
import { changeContent } from '../txg.ts';
import type { Pool, PoolContent } from '../types.ts';
import { isOverOwnerQuota } from '../views/owner-space.ts';
import { sizeProperty } from './effective.ts';
import { bytesLeft, isQuotaReached } from './free-space.ts';
import { type Mount, mountAt } from './mounts.ts';
import { chargedBytes } from './pending-space.ts';
import { parentOf } from './tree-change.ts';

export interface FileLocation {
  readonly mount: Mount;
  readonly dataset: Dataset;
  readonly tree: ObjectTree;
  /** Path below the mount point. */
  readonly below: string;
}

export function fail(errno: Errno): { readonly ok: false; readonly errno: Errno } {
  return { ok: false, errno };
}

export function done<T>(value: T): { readonly ok: true; readonly value: T } {
  return { ok: true, value };
}

/** Resolves an absolute path; undefined if it is not in a mounted dataset. */
export function locateFile(ctx: ZfsContext, host: string, path: string): FileLocation | undefined {
  const found = mountAt(ctx.world, host, path);
  const dataset = found?.mount.pool.content.datasets[found.mount.dataset];
  if (!found || !dataset) return undefined;
  const { mount, below } = found;
  const snapshot = dataset.snapshots.find(({ name }) => name === mount.snapshot);
  if (mount.snapshot !== undefined && !snapshot) return undefined;
  return { mount, dataset, tree: snapshot?.tree ?? dataset.head, below };
}

/** Resolves a path for writing. The parent directory must exist; the file need not. */
export function writableLocation(ctx: ZfsContext, host: string, path: string): FileResult<FileLocation> {
  const location = locateFile(ctx, host, path);
  if (!location) return fail('ENOENT');
  if (location.mount.isReadOnly) return fail('EROFS');
  if (location.mount.pool.isSuspended) return fail('EIO');
  const parent = location.tree.objects[parentOf(location.below)];
  if (!parent) return fail('ENOENT');
  return parent.kind === 'directory' ? done(location) : fail('ENOTDIR');
}

/** Updates the file tree of the dataset at this location. `writtenBytes` is passed to `changeContent`. */
export function changeFileTree(
  ctx: ZfsContext,
  host: string,
  { mount }: FileLocation,
  next: (tree: ObjectTree) => ObjectTree,
  writtenBytes = 0,
): void {
  const changed = (datasets: PoolContent['datasets']) => {
    const dataset = datasets[mount.dataset];
    return dataset ? { ...datasets, [mount.dataset]: { ...dataset, head: next(dataset.head) } } : datasets;
  };
  changeContent(ctx, host, mount.pool, changed, writtenBytes);
}

/** Block size for writes to a file. A file with several blocks keeps its current block size. */
function fileBlockBytes(pool: Pool, dataset: string, file: StoredObject | undefined): number {
  const hasSeveral = file !== undefined && byteLength(file.content) > file.blockBytes;
  return hasSeveral ? file.blockBytes : sizeProperty(pool, dataset, 'recordsize');
}

/** The owner of a new file. Everything in the simulation runs as root. */
const NEW_FILE = { owner: 'root', group: 'root' } as const;

/**
 * Returns EDQUOT or ENOSPC if the write does not fit. ZFS admits writes record by record, so only the last may exceed
 * a limit.
 */
export function spaceError({ mount, tree, below }: FileLocation, lengthBytes = 0): Errno | undefined {
  const { pool, dataset } = mount;
  const file = tree.objects[below];
  if (isOverOwnerQuota(pool, dataset, file ?? NEW_FILE, file === undefined)) return 'EDQUOT';
  const record = fileBlockBytes(pool, dataset, file);
  const coming = chargedBytes(pool, dataset, Math.max(0, lengthBytes - record), record);
  if (bytesLeft(pool, dataset) > coming) return undefined;
  return isQuotaReached(pool, dataset, coming) ? 'EDQUOT' : 'ENOSPC';
}
