/** Detects changes to a dataset since a snapshot (`dsl_dataset_modified_since_snap()`). */
import type { ObjectTree } from '../blocks/types.ts';
import type { Dataset, Snapshot } from '../dataset-types.ts';

function areSame(a: ObjectTree, b: ObjectTree): boolean {
  if (a === b) return true;
  const [one, other] = [Object.entries(a.objects), b.objects];
  return one.length === Object.keys(other).length && one.every(([path, object]) => other[path] === object);
}

/** True if the head differs from the snapshot, even if only in an access time. */
export function hasChangedSince({ head }: Pick<Dataset, 'head'>, { tree }: Pick<Snapshot, 'tree'>): boolean {
  return !areSame(head, tree);
}
