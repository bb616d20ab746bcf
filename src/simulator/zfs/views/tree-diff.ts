/** Lists the changed objects between two states of a file system (`dmu_diff()`, `write_inuse_diffs_one()`). */

import { areSameEntries, entriesOf } from '../blocks/directory-tables.ts';
import type { ObjectTree, StoredObject } from '../blocks/types.ts';
import { parentOf } from '../dataset/tree-change.ts';

export type ObjectChange = {
  /** The path relative to the mount point, without a leading slash. For a renamed object, this is the old path. */
  readonly path: string;
  /** The new state, or the last state of a removed object. */
  readonly object: StoredObject;
} & (
  | { readonly kind: 'added' | 'removed' | 'modified' }
  | { readonly kind: 'renamed'; readonly newPath: string }
);

interface Found {
  readonly path: string;
  readonly object: StoredObject;
  /** Id of the parent directory. */
  readonly parentId: number | undefined;
  /** A directory's entries; undefined for other objects. */
  readonly entries: readonly string[] | undefined;
}

function byId({ objects }: ObjectTree): ReadonlyMap<number, Found> {
  const entries = entriesOf(objects);
  return new Map(
    Object.entries(objects).map(([path, object]) => [
      object.id,
      { path, object, parentId: objects[parentOf(path)]?.id, entries: entries.get(path) },
    ]),
  );
}

/** Returns the object's ctime: the time of the last change to its content or attributes, in virtual milliseconds. */
export function changedAt({ modifiedAtMs, changedAtMs = 0 }: StoredObject): number {
  return Math.max(modifiedAtMs, changedAtMs);
}

function nameOf({ path }: Found): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/**
 * Whether the ctime changed. Virtual time may not advance between two changes, so the attributes that affect ctime
 * are compared too. Reads and block rewrites do not count.
 */
function isChanged(was: Found, is: Found): boolean {
  const [old, now] = [was.object, is.object];
  if (nameOf(was) !== nameOf(is) || was.parentId !== is.parentId) return true;
  if (!areSameEntries(was.entries, is.entries)) return true;
  return changedAt(old) !== changedAt(now) || old.content !== now.content || old.mode !== now.mode;
}

/** Compares two states of an object id. A change of kind counts as a removal and an addition. */
function changesOf(was: Found | undefined, is: Found | undefined): readonly ObjectChange[] {
  if (!was && !is) return [];
  if (!was) return is ? [{ kind: 'added', path: is.path, object: is.object }] : [];
  const removed: ObjectChange = { kind: 'removed', path: was.path, object: was.object };
  if (!is) return [removed];
  const { path, object } = is;
  if (was.object.kind !== object.kind) return [removed, { kind: 'added', path, object }];
  if (!isChanged(was, is)) return [];
  return was.path === path
    ? [{ kind: 'modified', path, object }]
    : [{ kind: 'renamed', path: was.path, newPath: path, object }];
}

/** Lists the changes from one tree to the other, ordered by object id. */
export function treeChanges(from: ObjectTree, to: ObjectTree): readonly ObjectChange[] {
  if (from.objects === to.objects) return [];
  const [before, after] = [byId(from), byId(to)];
  return [...new Set([...before.keys(), ...after.keys()])]
    .sort((a, b) => a - b)
    .flatMap((id) => changesOf(before.get(id), after.get(id)));
}
