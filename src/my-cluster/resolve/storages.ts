/** Resolves the storages that guests depend on and classifies them by how they can fail. */
import type { Inventory, Pool, Storage } from '../inventory.ts';
import { FULL_PERCENT, LIMITS } from '../limits.ts';
import type { Paste, PastedStorage } from '../parse/paste.ts';
import { runsCeph } from './ceph.ts';
import { renamer, safeName } from './names.ts';
import { type Nodes, onlyNode } from './nodes.ts';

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

/** The portal of the only iSCSI server. A shared LVM on a multipath device does not name its base storage. */
function onlyPortal({ storages }: Paste): string | undefined {
  const [portal, other] = new Set(
    [...storages.values()]
      .filter(({ type, isDisabled }) => type === 'iscsi' && !isDisabled)
      .map(({ server }) => server),
  );
  return other === undefined ? portal : undefined;
}

/** A directory below another storage's mount point fails with that storage, and one on a ZFS pool is never shared. */
function withBackend(mounts: readonly PastedStorage[], pools: readonly Pool[], storage: Known): Known {
  if (storage.type !== 'dir') return storage;
  const isBelow = (path: string) => `${storage.path}/`.startsWith(`${path}/`);
  const mount = mounts.find(({ id, path = `/mnt/pve/${id}` }) => isBelow(path));
  if (mount && (storage.isShared || !storage.holdsGuests))
    return { ...mount, nodes: storage.nodes, isDisabled: storage.isDisabled };
  return pools.some(({ name }) => isBelow(`/${name}`)) ? { ...storage, isShared: false } : storage;
}

/** The fill level on each node. Of two outputs, the one with less free space counts. */
function usageOf({ storageStates }: Paste, nodes: Nodes, id: string): Storage['usage'] {
  const readings = [...(storageStates.get(id)?.usage.values() ?? [])].sort(
    (one, other) => other.usedPercent - one.usedPercent || one.freeMib - other.freeMib,
  );
  const usage = nodes.list.flatMap(({ name: node }, at) => {
    // Like a pool, output without a prompt is attributed to the first node.
    const worst = readings.find(({ host }) => (host === undefined ? at === 0 : nodes.find(host) === node));
    return worst
      ? { node, totalMib: worst.totalMib, freeMib: worst.freeMib, usedPercent: worst.usedPercent }
      : [];
  });
  return usage.length > 0 ? usage : undefined;
}

function serverOf(paste: Paste, { type, server, base, monitors }: Known): string | undefined {
  const text =
    server ??
    paste.storages.get(base ?? '')?.server ??
    monitors?.toSorted()[0] ??
    (type === 'lvm' ? onlyPortal(paste) : undefined);
  const host = text?.replace(/^\[(.*)\].*$|^([^:]*):\d+$/, '$1$2');
  return host !== undefined && /^[\w.:%-]{1,100}$/.test(host) ? host : undefined;
}

/** Types that hold no guest disks, or are hardly ever shared. Thick LVM is not among them, because a SAN is used with it. */
const UNSHARED_TYPE = /^(?:dir|lvmthin|btrfs|zfspool|pbs|esxi)$/;

/** Whether the text lists all storages, and none of them can hold a guest's disks for several nodes. */
export function localOnlyOf(paste: Paste, nodes: Nodes): Inventory['localOnly'] {
  const isConfigured = paste.topics.some(({ topic }) => topic === 'storages');
  if (!isConfigured && !paste.listsAllStorages) return undefined;
  const configured = [...paste.storages.values()].filter(({ holdsGuests }) => holdsGuests);
  const others = [...paste.storageStates].flatMap(([id, state]) => (paste.storages.has(id) ? [] : state));
  const types = [...configured, ...others].map(({ type }) => type);
  const mayBeShared =
    configured.some((storage) => /^(?:ceph|external)$/.test(kindOf(paste, storage, nodes))) ||
    others.some(({ type }) => !UNSHARED_TYPE.test(type));
  if (mayBeShared || types.length === 0) return undefined;
  return types.includes('zfspool') ? 'withZfs' : 'withoutZfs';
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
  const mounts = [...paste.storages.values()].filter(({ type }) =>
    /^(?:nfs|cifs|cephfs|glusterfs)$/.test(type),
  );
  const zfs = candidates.filter(({ type }) => type === 'zfspool');
  const dataPool = (pools.find(({ isRoot }) => !isRoot) ?? pools[0])?.name ?? 'tank';
  const replicated = (zfs.find(({ pool }) => pool !== 'rpool') ?? zfs[0])?.id ?? dataPool;
  const nodeNames = (names: Iterable<string | undefined>) => [
    ...new Set([...names].flatMap((name) => (name ? nodes.find(name) : onlyNode(nodes.list)?.name) ?? [])),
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

  const register = (pastedId: string, line: number, isZfs = false, fallback?: Known) => {
    if (used.has(pastedId)) return used.get(pastedId);
    const known = paste.storages.get(pastedId) ?? guess(pastedId, isZfs) ?? fallback;
    if (!known || used.size >= LIMITS.guests) return undefined;
    const pasted = withBackend(mounts, pools, known);
    const kind = kindOf(paste, pasted, nodes);
    const state = paste.storageStates.get(pastedId);
    const inactiveHosts = [...(state?.inactiveOn ?? [])];
    const [activeOn, inactiveOn] = [nodeNames(state?.activeOn ?? []), nodeNames(inactiveHosts)];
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
      isInactiveSomewhere: inactiveHosts.some((host) => nodeNames([host]).length === 0) || undefined,
      usage: usageOf(paste, nodes, pastedId),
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
      for (const [id, { type, inactiveOn, usage }] of paste.storageStates) {
        const fullest = Math.max(0, ...[...usage.values()].map(({ usedPercent }) => usedPercent));
        // The type does not show whether the storage is shared, which matters only to guests on it.
        const isUsed = [...paste.guests.values()].some(
          ({ needs }) => needs && [...needs.disks, ...needs.files].some(({ storage }) => storage === id),
        );
        const fallback = isUsed ? undefined : { type };
        if (inactiveOn.size > 0) register(id, 1, false, fallback);
        if (fullest >= FULL_PERCENT && !register(id, 1, false, fallback))
          paste.flaws.push({ kind: 'state', line: 0, text: `${id}: ${fullest}%` });
      }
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
