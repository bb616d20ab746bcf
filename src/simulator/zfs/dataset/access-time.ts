/** Updates access times when a file or directory is read (`atime`, `relatime`). */
import type { StoredObject } from '../blocks/types.ts';
import type { ZfsContext } from '../pool-state.ts';
import { propertyValue } from './effective.ts';
import { changeFileTree, type FileLocation } from './file-location.ts';
import { withObject } from './tree-change.ts';

const DAY_MS = 86_400_000;

/** With `relatime`, only the first access after a change or after a day updates the time. */
function isDue({ accessedAtMs }: StoredObject, nowMs: number, isRelative: boolean): boolean {
  return !isRelative || accessedAtMs === undefined || nowMs - accessedAtMs >= DAY_MS;
}

/** Updates the object's access time if the dataset's properties require it. */
export function updateAccessTime(
  ctx: ZfsContext,
  host: string,
  place: FileLocation,
  object: StoredObject,
): void {
  const { pool, dataset, isReadOnly } = place.mount;
  if (isReadOnly || pool.isSuspended || propertyValue(pool, dataset, 'atime') === 'off') return;
  if (!isDue(object, ctx.nowMs, propertyValue(pool, dataset, 'relatime') === 'on')) return;
  changeFileTree(ctx, host, place, (tree) =>
    withObject(tree, place.below, { ...object, accessedAtMs: ctx.nowMs }),
  );
}
