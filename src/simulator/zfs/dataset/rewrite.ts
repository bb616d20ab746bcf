/** `zfs rewrite`: rewrites blocks unchanged, using the current layout and properties (`zfs_rewrite()`). */
import { byteLength } from '../../os/files/content.ts';
import type { FileResult } from '../../os/types.ts';
import { readRuns } from '../blocks/read-blocks.ts';
import type { ZfsContext } from '../pool-state.ts';
import { normaliseRanges } from '../space/ranges.ts';
import { changeFileTree, done, fail, locateFile, spaceError, writableLocation } from './file-location.ts';
import { withObject } from './tree-change.ts';

/** Rewrites bytes [offset, offset + length), clamped to the file's size. Timestamps do not change. */
export function rewriteFile(
  ctx: ZfsContext,
  host: string,
  path: string,
  { offset, length }: { readonly offset: number; readonly length: number },
): FileResult<void> {
  if (!locateFile(ctx, host, path)) return fail('ENOTTY');
  const found = writableLocation(ctx, host, path);
  if (!found.ok) return found;
  const location = found.value;
  const file = location.tree.objects[location.below];
  if (file?.kind !== 'file') return fail('EINVAL');
  if (readRuns(ctx, host, location.mount.pool, file.runs).failedBlock !== undefined) return fail('EIO');
  const to = Math.min(byteLength(file.content), offset + length);
  if (to <= offset) return done(undefined);
  // The old blocks are freed only after the new ones are written, and a snapshot may keep them.
  const full = spaceError(location, to - offset);
  if (full) return fail(full);
  const dirty = normaliseRanges([...file.dirty, { from: offset, to }]);
  changeFileTree(
    ctx,
    host,
    location,
    (tree) => withObject(tree, location.below, { ...file, dirty }),
    to - offset,
  );
  return done(undefined);
}
