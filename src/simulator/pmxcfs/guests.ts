/** Finds the guest configuration files in a pmxcfs database. */
import type { Database } from './types.ts';

/** A guest's id, node and type, parsed from the path of its configuration file. */
export interface GuestFile {
  readonly vmid: string;
  readonly node: string;
  readonly type: 'qemu' | 'lxc' | 'openvz';
}

const GUEST_PATH = /^nodes\/([^/]+)\/(qemu-server|lxc|openvz)\/([1-9][0-9]{2,8})\.conf$/;
const TYPE_OF_DIRECTORY: Readonly<Record<string, GuestFile['type']>> = {
  'qemu-server': 'qemu',
  lxc: 'lxc',
  openvz: 'openvz',
};

/** The guest a path belongs to, undefined for other files. */
export function guestOfPath(path: string): GuestFile | undefined {
  if (!path.endsWith('.conf')) return undefined;
  const [, node, directory, vmid] = GUEST_PATH.exec(path) ?? [];
  const type = TYPE_OF_DIRECTORY[directory ?? ''];
  return node === undefined || vmid === undefined || type === undefined ? undefined : { vmid, node, type };
}

/** The cached guest list of each database. */
const guestListCache = new WeakMap<Database['entries'], readonly GuestFile[]>();

/** Clears the cached guest list. Call it when a path is added or removed. */
export function invalidateGuestList({ entries }: Database): void {
  guestListCache.delete(entries);
}

/** All guests in a database, sorted by VMID. Returns the same array until a path is added or removed. */
export function guestsOf({ entries }: Database): readonly GuestFile[] {
  const before = guestListCache.get(entries);
  if (before !== undefined) return before;
  const guests = Object.keys(entries)
    .map(guestOfPath)
    .filter((guest) => guest !== undefined)
    .sort((a, b) => Number(a.vmid) - Number(b.vmid));
  guestListCache.set(entries, guests);
  return guests;
}

/** Whether a file at `path` would keep VMIDs unique in the cluster. For a rename, `except` is the source path. */
export function isVmidFree(database: Database, path: string, except?: string): boolean {
  const guest = guestOfPath(path);
  if (guest === undefined) return true;
  return !Object.keys(database.entries).some(
    (other) => other !== path && other !== except && guestOfPath(other)?.vmid === guest.vmid,
  );
}
