/** Immutable updates to a dataset's tree of files and directories. */
import type { ObjectTree, StoredObject } from '../blocks/types.ts';

/** Object ids: files start at 2, and 32 to 34 are reserved for the file system, with 34 as the root directory. */
const [FIRST_FILE, FIRST_RESERVED, ROOT] = [2, 32, 34] as const;
const SECTOR = 512;

/** The tree of a new file system: an empty root directory. */
export function emptyFileTree(nowMs: number): ObjectTree {
  const root = newObject(ROOT, 'directory', 0o755, nowMs);
  return { objects: { '': root }, nextObjectId: FIRST_FILE, metadata: [] };
}

export function newObject(id: number, kind: StoredObject['kind'], mode: number, nowMs: number): StoredObject {
  return {
    id,
    kind,
    content: '',
    blockBytes: SECTOR,
    runs: [],
    metadata: [],
    dirty: [],
    mode,
    owner: 'root',
    group: 'root',
    modifiedAtMs: nowMs,
  };
}

/** Applies a change and clears the access time, so that `relatime` records the next read. */
export function withObjectChange(
  { accessedAtMs: _, ...object }: StoredObject,
  change: Partial<StoredObject>,
): StoredObject {
  return { ...object, ...change };
}

function idAfter(id: number): number {
  return id + 1 < FIRST_RESERVED || id >= ROOT ? id + 1 : ROOT + 1;
}

/** The parent directory of a path. */
export function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** Updates a directory's modification time in place. `objects` must be a fresh copy. */
function touchedDirectory(
  objects: Record<string, StoredObject>,
  path: string,
  nowMs: number,
): Record<string, StoredObject> {
  const directory = objects[path];
  if (directory) objects[path] = withObjectChange(directory, { modifiedAtMs: nowMs });
  return objects;
}

export function withObject(tree: ObjectTree, path: string, object: StoredObject): ObjectTree {
  if (tree.objects[path]) return { ...tree, objects: { ...tree.objects, [path]: object } };
  const objects = touchedDirectory({ ...tree.objects, [path]: object }, parentOf(path), object.modifiedAtMs);
  return {
    ...tree,
    objects,
    nextObjectId: Math.max(tree.nextObjectId, idAfter(object.id)),
  };
}

export function withoutObject(tree: ObjectTree, path: string, nowMs: number): ObjectTree {
  const { [path]: _, ...objects } = tree.objects;
  return { ...tree, objects: touchedDirectory(objects, parentOf(path), nowMs) };
}

const listings = new WeakMap<ObjectTree['objects'], Map<string, string[]>>();

/** Names directly in a directory, unsorted. */
export function namesIn({ objects }: ObjectTree, directory: string): readonly string[] {
  const cache = listings.get(objects) ?? new Map<string, string[]>();
  const prefix = directory === '' ? '' : `${directory}/`;
  const names =
    cache.get(directory) ??
    Object.keys(objects)
      .filter((path) => path !== '' && path.startsWith(prefix) && !path.includes('/', prefix.length))
      .map((path) => path.slice(prefix.length));
  listings.set(objects, cache.set(directory, names));
  return names;
}

/** Returns the tree with `from` and everything below it moved to `to`. */
export function withRenamedPath(tree: ObjectTree, from: string, to: string, nowMs: number): ObjectTree {
  const { [to]: _, ...others } = tree.objects;
  const moved = Object.entries(others).map(([path, object]): [string, StoredObject] => {
    if (path === from) return [to, withObjectChange(object, { changedAtMs: nowMs })];
    return [path.startsWith(`${from}/`) ? to + path.slice(from.length) : path, object];
  });
  const objects = touchedDirectory(Object.fromEntries(moved), parentOf(from), nowMs);
  return { ...tree, objects: touchedDirectory(objects, parentOf(to), nowMs) };
}
