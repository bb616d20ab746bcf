/** Block cloning (`zfs_clone_range()`): a copy references the original's blocks, and only later changes are written. */
import { byteLength } from '../../os/files/content.ts';
import type { FileResult } from '../../os/types.ts';
import { type BlockRun, physicalBirthTxg, type StoredObject } from '../blocks/types.ts';
import { isEnabled, withActiveFeatures } from '../features.ts';
import type { ZfsContext } from '../pool-state.ts';
import { syncPool } from '../txg.ts';
import {
  changeFileTree,
  done,
  type FileLocation,
  fail,
  locateFile,
  spaceError,
  writableLocation,
} from './file-location.ts';
import { withObject, withObjectChange } from './tree-change.ts';

/** Marks a run as shared. Embedded blocks cannot be shared, and deduplicated ones are counted in the dedup table. */
function sharedRun(run: BlockRun): BlockRun {
  if (run.dvas.length === 0) return run;
  return run.shared === 'dedup' ? { ...run, writtenTxg: physicalBirthTxg(run) } : { ...run, shared: 'clone' };
}

function canShare(source: FileLocation, target: FileLocation): boolean {
  const { pool } = target.mount;
  const isEncrypted = source.dataset.encryption !== undefined || target.dataset.encryption !== undefined;
  const isSameKey = source.dataset === target.dataset || !isEncrypted;
  return source.mount.pool === pool && isEnabled(pool.features, 'block_cloning') && isSameKey;
}

/** Returns the file after syncing its dirty data, which has no blocks to clone yet (`zfs_bclone_wait_dirty`). */
function fileOnDisk(ctx: ZfsContext, host: string, path: string): StoredObject | undefined {
  const place = locateFile(ctx, host, path);
  const file = place?.tree.objects[place.below];
  if (!place || file?.kind !== 'file' || file.dirty.length === 0) return file;
  syncPool(ctx, place.mount.pool);
  return fileOnDisk(ctx, host, path);
}

/** Makes the existing file `to` share the blocks of `from`. Returns undefined if they cannot share blocks. */
export function cloneFile(
  ctx: ZfsContext,
  host: string,
  from: string,
  to: string,
): FileResult<void> | undefined {
  const source = locateFile(ctx, host, from);
  const found = writableLocation(ctx, host, to);
  if (!source) return undefined;
  if (!found.ok) return found;
  const target = found.value;
  if (!canShare(source, target)) return undefined;
  const [original, file] = [fileOnDisk(ctx, host, from), target.tree.objects[target.below]];
  if (original?.kind !== 'file' || file?.kind !== 'file') return fail('EINVAL');
  const { content, blockBytes, runs } = original;
  const full = spaceError(target, byteLength(content));
  if (full) return fail(full);
  const shared = runs.map(sharedRun);
  const parts = { content, blockBytes, runs: shared, metadata: [], dirty: [], isCloned: true };
  const next = withObjectChange(file, { ...parts, modifiedAtMs: ctx.nowMs });
  const { pool } = target.mount;
  pool.features = withActiveFeatures(pool.features, 'block_cloning', 'block_cloning_endian');
  changeFileTree(ctx, host, target, (tree) => withObject(tree, target.below, next));
  return done(undefined);
}
