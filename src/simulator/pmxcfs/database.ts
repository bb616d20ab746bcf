/** Operations on one node's replica of the pmxcfs database, which holds the files of /etc/pve. */
import { memoize } from '../kernel/memoize.ts';
import { byteLength } from '../os/files/content.ts';
import { invalidateGuestList } from './guests.ts';
import type { Database, DatabaseEntry } from './types.ts';

/** The size limits for one file and for all files together, in bytes (memdb.h of pve-cluster 9.1). */
export const FILE_BYTES_MAX = 1024 * 1024;
export const TOTAL_BYTES_MAX = 128 * 1024 * 1024;
const BLOCK_BYTES = 4096;
/** The maximum number of files and directories. */
export const INODES_MAX = 256 * 1024;

/** The metadata of a change: the writer's node id and the time. */
export interface Change {
  readonly writer: number;
  readonly atMs: number;
}

export function emptyDatabase(): Database {
  return { version: 0, modifiedAtMs: 0, entries: {} };
}

export function parentOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '' : path.slice(0, slash);
}

/** Looks up a path. Checking `kind` excludes inherited properties, so that `constructor` is an ordinary file name. */
export function entryAt(database: Database | undefined, path: string): DatabaseEntry | undefined {
  const entry = database?.entries[path];
  return entry?.kind === undefined ? undefined : entry;
}

/** The one path that plain assignment cannot turn into an own property of an object. */
const UNASSIGNABLE = '__proto__';

function setEntry(database: Database, path: string, value: DatabaseEntry, isNew: boolean): void {
  if (isNew) invalidateGuestList(database);
  if (path !== UNASSIGNABLE) {
    database.entries[path] = value;
    return;
  }
  const own = { value, writable: true, enumerable: true, configurable: true };
  Object.defineProperty(database.entries, path, own);
}

function dropEntry(database: Database, path: string): void {
  invalidateGuestList(database);
  delete database.entries[path];
}

/** Is `path` an existing directory? The mount point itself ('') always is. */
export function isDirectory(database: Database, path: string): boolean {
  return path === '' || entryAt(database, path)?.kind === 'directory';
}

/** Names directly below `path`, sorted by code unit. */
export function childNames(database: Database, path: string): string[] {
  const prefix = path === '' ? '' : `${path}/`;
  return Object.keys(database.entries)
    .filter((key) => key.startsWith(prefix) && key.length > prefix.length)
    .map((key) => key.slice(prefix.length))
    .filter((name) => !name.includes('/'))
    .sort();
}

/** The web interface asks for the total on every tick, and long files such as certificates rarely change. */
const sizeOf = memoize(({ content }: DatabaseEntry) => ({ bytes: byteLength(content) }), 256);

export function totalBytes(database: Database): number {
  let bytes = 0;
  for (const entry of Object.values(database.entries))
    bytes += entry.content.length > 256 ? sizeOf(entry).bytes : byteLength(entry.content);
  return bytes;
}

/** The used space that `df` reports: the total size rounded up to 4 KiB blocks, at least one (recorded on a real node). */
export function usedBytes(database: Database | undefined): number {
  const blocks = Math.ceil((database === undefined ? 0 : totalBytes(database)) / BLOCK_BYTES);
  return Math.max(1, blocks) * BLOCK_BYTES;
}

function nextVersion(database: Database, change: Change): number {
  database.version += 1;
  database.modifiedAtMs = change.atMs;
  return database.version;
}

/**
 * Creates or replaces an entry, increments the database version and returns the entry. `twin` is the result of the
 * same change on another replica; the object is reused if it is equal.
 */
export function putEntry(
  database: Database,
  path: string,
  kind: DatabaseEntry['kind'],
  content: string,
  change: Change,
  twin?: DatabaseEntry,
): DatabaseEntry {
  const version = nextVersion(database, change);
  const before = entryAt(database, path);
  const inode = before?.inode ?? version;
  const entry =
    twin?.version === version && twin.inode === inode
      ? twin
      : { kind, content, inode, version, writer: change.writer, modifiedAtMs: change.atMs };
  setEntry(database, path, entry, before === undefined);
  return entry;
}

/** Whether this is the first version of an entry, that is, its last change created it. */
export function isFirstVersion({ inode, version }: DatabaseEntry): boolean {
  return inode === version;
}

export function deleteEntry(database: Database, path: string, change: Change): void {
  nextVersion(database, change);
  dropEntry(database, path);
}

/** Moves an entry, and everything below it, to another path; what was there is replaced. */
export function moveEntry(database: Database, from: string, to: string, change: Change): void {
  const version = nextVersion(database, change);
  const moved = Object.keys(database.entries).filter((path) => path === from || path.startsWith(`${from}/`));
  for (const path of moved) {
    const entry = entryAt(database, path);
    if (entry === undefined) continue;
    dropEntry(database, path);
    const movedVersion = path === from ? version : entry.version;
    const moving = { ...entry, version: movedVersion, writer: change.writer };
    setEntry(database, to + path.slice(from.length), moving, true);
  }
}

/** An independent copy with the same content. */
export function copyDatabase(database: Database): Database {
  return { ...database, entries: { ...database.entries } };
}

function isSameEntry(a: DatabaseEntry | undefined, b: DatabaseEntry): boolean {
  if (a === b) return true;
  return a?.inode === b.inode && a.version === b.version && a.writer === b.writer && a.content === b.content;
}

/** Whether two replicas have identical contents and versions. */
export function isSameDatabase(a: Database, b: Database): boolean {
  const paths = Object.keys(a.entries);
  return (
    a.version === b.version &&
    paths.length === Object.keys(b.entries).length &&
    Object.entries(b.entries).every(([path, entry]) => isSameEntry(entryAt(a, path), entry))
  );
}

/** How many inodes the leader has to send to a replica that lags: changed or new entries, and the root. */
export function countUpdates(leader: Database, replica: Database): number {
  const changed = Object.entries(leader.entries).filter(
    ([path, entry]) => !isSameEntry(entryAt(replica, path), entry),
  );
  return changed.length + 1;
}
