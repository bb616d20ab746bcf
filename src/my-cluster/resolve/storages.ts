/** Resolves the storages that guests depend on and classifies them by how they can fail. */
import type { Pool, Storage } from '../inventory.ts';
import { LIMITS } from '../limits.ts';
import type { Paste, PastedStorage } from '../parse/paste.ts';
import { runsCeph } from './ceph.ts';
import { renamer, safeName } from './names.ts';
import type { Nodes } from './nodes.ts';

type Known = Partial<PastedStorage>;

/** The storages that the installer creates, assumed for pastes without `storage.cfg`. */
const INSTALLED: ReadonlyMap<string, Known> = new Map([
  ['local', { type: 'dir' }],
  ['local-lvm', { type: 'lvmthin' }],
  ['local-btrfs', { type: 'btrfs' }],
  ['local-zfs', { type: 'zfspool', pool: 'rpool' }],
]);
/**
 * Storage types that are either always or never shared, so the type shown by `pvesm status` is enough to classify
 * them.
 */
const PLAIN_TYPE = /^(?:zfspool|lvmthin|nfs|cifs|iscsi|iscsidirect|zfs|pbs)$/;
const SERVER_TYPE = /^(?:nfs|cifs|glusterfs|iscsi|iscsidirect|zfs|pbs)$/;
/** Distributed storage types, which keep copies on the nodes by rules that the pasted output does not show. */
const DISTRIBUTED_TYPE = /^(?:drbd|linstor|sheepdog|moosefs|vitastor|storpool)$/;
const LOCAL_TYPE = /^(?:dir|lvm|lvmthin|btrfs)$/;
const CEPH_TYPE = /^(?:rbd|cephfs)$/;

/**
 * Whether the storage is on the cluster's own Ceph, that is, lists no monitors other than cluster nodes. Current
 * versions list only external monitors; old versions always listed them.
 */
function isOwnCeph(paste: Paste, { type = '', monitors = [] }: Known, nodes: Nodes): boolean {
  const isNode = (monitor: string) => {
    const host = monitor.replace(/^\[(.*)\].*$|^([^:]*):\d+$/, '$1$2');
    if (paste.ceph?.monitorAddresses?.includes(host) && runsCeph(paste, nodes)) return true;
    return nodes.list.some(({ name, addresses }) => name === host || addresses.includes(host));
  };
  return CEPH_TYPE.test(type) && monitors.every(isNode);
}

function kindOf(paste: Paste, storage: Known, nodes: Nodes): Storage['kind'] {
  const { type = '', isShared } = storage;
  if (type === 'zfspool') return 'zfs';
  // With fewer than three nodes, assume an external Ceph cluster unless Ceph's output names one of the nodes.
  if (isOwnCeph(paste, storage, nodes) && (nodes.list.length >= 3 || runsCeph(paste, nodes))) return 'ceph';
  return LOCAL_TYPE.test(type) && !isShared ? 'local' : 'external';
}

/**
 * Whether the storage's failure behaviour is known. False if `kindOf` returns `external` only as a fallback, as for
 * distributed types.
 */
function isUnderstood(paste: Paste, storage: Known, nodes: Nodes): boolean {
  const { type = '', isShared = false } = storage;
  if (kindOf(paste, storage, nodes) !== 'external') return true;
  if (CEPH_TYPE.test(type)) return !isOwnCeph(paste, storage, nodes);
  return SERVER_TYPE.test(type) || (isShared && !DISTRIBUTED_TYPE.test(type));
}

function serverOf({ storages }: Paste, { server, base, monitors }: Known): string | undefined {
  const text = server ?? storages.get(base ?? '')?.server ?? monitors?.toSorted()[0];
  const host = text?.replace(/^\[(.*)\].*$|^([^:]*):\d+$/, '$1$2');
  return host !== undefined && /^[\w.:%-]{1,100}$/.test(host) ? host : undefined;
}

/** Collects the inventory's storages as guests refer to them. */
export interface Storages {
  readonly list: () => Storage[];
  /**
   * Adds a storage to the list and returns it, or returns undefined if the paste does not show its type. `isZfs` is
   * set for a replicated guest, since only ZFS can be replicated.
   */
  register(pastedId: string, line: number, isZfs?: boolean): Storage | undefined;
  /** Returns the storage's sanitised name in the inventory, even if it is not in the list. */
  nameOf(pastedId: string, line: number): string;
  /** The storages assumed for a guest whose disks the paste does not show. */
  assumedStorageIds(isReplicated: boolean): string[];
  isUnderstood(pastedId: string): boolean;
}

export function storageResolver(
  paste: Paste,
  nodes: Nodes,
  pools: readonly Pool[],
  renamePool: (name: string, line: number) => string,
): Storages {
  const used = new Map<string, Storage>();
  const rename = renamer('storage', paste);
  const candidates = [...paste.storages.values()].filter(({ holdsGuests }) => holdsGuests);
  const zfs = candidates.filter(({ type }) => type === 'zfspool');
  const dataPool = (pools.find(({ isRoot }) => !isRoot) ?? pools[0])?.name ?? 'tank';
  const replicated = (zfs.find(({ pool }) => pool !== 'rpool') ?? zfs[0])?.id ?? dataPool;
  const nodeNames = (names: Iterable<string | undefined>) => [
    ...new Set([...names].flatMap((name) => nodes.find(name) ?? [])),
  ];

  const guess = (id: string, isZfs: boolean): Known | undefined => {
    const type = paste.storageStates.get(id)?.type;
    if (type !== undefined && type !== 'zfspool') return PLAIN_TYPE.test(type) ? { type } : INSTALLED.get(id);
    const onOwnPool = { type: 'zfspool', pool: id };
    if (pools.some(({ name }) => name === id)) return onOwnPool;
    return INSTALLED.get(id) ?? (isZfs || type ? onOwnPool : undefined);
  };

  const poolOf = ({ type, pool }: Known, kind: Storage['kind'], id: string, line: number) => {
    if (kind === 'zfs') return renamePool(pool ?? id, line);
    if (kind !== 'ceph') return undefined;
    return safeName('storage', pool ?? (type === 'rbd' ? 'rbd' : 'cephfs_data'));
  };

  const register: Storages['register'] = (pastedId, line, isZfs = false) => {
    if (used.has(pastedId)) return used.get(pastedId);
    const pasted = paste.storages.get(pastedId) ?? guess(pastedId, isZfs);
    if (!pasted || used.size >= LIMITS.guests) return undefined;
    const kind = kindOf(paste, pasted, nodes);
    const activeOn = nodeNames(paste.storageStates.get(pastedId)?.activeOn ?? []);
    const inactiveOn = nodeNames(paste.storageStates.get(pastedId)?.inactiveOn ?? []);
    const storage = {
      id: rename(pastedId, line),
      kind,
      type: safeName('storage', pasted.type ?? ''),
      pool: poolOf(pasted, kind, pastedId, line),
      nodes: pasted.nodes && nodeNames(pasted.nodes),
      server: kind === 'external' ? serverOf(paste, pasted) : undefined,
      isDisabled: pasted.isDisabled || undefined,
      activeOn: activeOn.length > 0 ? activeOn : undefined,
      inactiveOn: inactiveOn.length > 0 ? inactiveOn : undefined,
    };
    used.set(pastedId, storage);
    return storage;
  };

  return {
    register,
    nameOf: rename,
    list() {
      for (const { id, line } of candidates) register(id, line);
      for (const { id, line, type } of paste.storages.values()) if (type === 'zfspool') register(id, line);
      for (const { storage, line } of paste.backupJobs) register(storage, line);
      return [...used.values()];
    },
    assumedStorageIds: (isReplicated) =>
      isReplicated ? [replicated] : candidates.length === 1 ? candidates.map(({ id }) => id) : [],
    isUnderstood(pastedId) {
      const pasted = paste.storages.get(pastedId);
      return !pasted || isUnderstood(paste, pasted, nodes);
    },
  };
}
