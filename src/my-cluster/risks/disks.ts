/** Finds the disks that keep a guest from starting on another node. */
import type { Guest, Storage, UnsharedDisk } from '../inventory.ts';
import { areJobsKnown, hasUnknownStorage } from '../report/running.ts';
import { type ClusterIndex, diskStorages, type Finding } from './finding.ts';
import { failoverNodes, hasReplicaOn } from './targets.ts';

export interface StrayDisks {
  /** The storage that holds the guest's other disks. */
  readonly target: Storage;
  readonly disks: readonly UnsharedDisk[];
}

/** Whether this is a TPM state, an EFI disk or a cloud-init drive, which take a few megabytes. */
export function isHelperDisk({ key, isCloudInit }: UnsharedDisk): boolean {
  return isCloudInit === true || /^(?:efidisk|tpmstate)/.test(key);
}

/** The storage to which stray disks belong: the first that can fail over and on which a volume can be created. */
function homeStorage(lookup: ClusterIndex, guest: Guest): Storage | undefined {
  const { unsharedDisks = [] } = guest;
  return diskStorages(lookup, guest).find(({ id, kind, type }) => {
    if (kind !== 'zfs') return kind !== 'local' && !/^iscsi/.test(type);
    return unsharedDisks.some((disk) => disk.storage === id && !isHelperDisk(disk));
  });
}

/**
 * The disks that tie a guest to its node although its others do not. Next to shared storage, that includes disks on
 * ZFS, unless someone replicates them on purpose.
 */
export function strayDisksOf(lookup: ClusterIndex, guest: Guest): StrayDisks | undefined {
  const target = homeStorage(lookup, guest);
  if (!target) return undefined;
  const { unsharedDisks = [], replicas } = guest;
  const onZfs = unsharedDisks.filter(({ storage }) => lookup.storages.get(storage)?.kind === 'zfs');
  const isEverywhere = failoverNodes(lookup, guest).every(({ name }) => hasReplicaOn(guest, name));
  const isReplicated = replicas.length > 0 && (isEverywhere || !onZfs.every(isHelperDisk));
  const disks = unsharedDisks.filter(
    (disk) => !onZfs.includes(disk) || (target.kind !== 'zfs' && !isReplicated),
  );
  return disks.length > 0 ? { target, disks } : undefined;
}

/** Why the guest's disks are missing on `node`, or on every other node if none is given. */
export function missingDiskFindings(lookup: ClusterIndex, guest: Guest, node?: string): Finding[] {
  const { id, isStorageAssumed: isAssumed, replicas } = guest;
  const strays = strayDisksOf(lookup, guest)?.disks ?? [];
  const others = diskStorages(lookup, guest).filter(
    (each) => !strays.some(({ storage }) => storage === each.id),
  );
  const findings: Finding[] = [
    ...strays.map(({ key }): Finding => ({ code: 'strayDisk', guest: id, name: key })),
    ...others
      .filter(({ kind }) => kind === 'local')
      .map(({ id: name }): Finding => ({ code: 'localStorage', guest: id, name, isAssumed })),
  ];
  if (!others.some(({ kind }) => kind === 'zfs')) return findings;
  if (replicas.length === 0) findings.push({ code: 'noReplica', guest: id, isAssumed });
  else if (node !== undefined && !hasReplicaOn(guest, node))
    findings.push({ code: 'partialReplica', guest: id, node });
  return findings;
}

/** An HA guest whose disks the text does not show, although it shows no way for them to reach another node. */
export function missingJobFindings({ inventory }: ClusterIndex, guest: Guest): Finding[] {
  const { localOnly, nodes } = inventory;
  const needsCopy = guest.isHa && !guest.isStopped && nodes.length > 1 && hasUnknownStorage(guest);
  const lacksJob =
    guest.replicas.length === 0 && (localOnly === 'withoutZfs' || areJobsKnown(inventory, guest));
  return localOnly && needsCopy && lacksJob ? [{ code: 'noJob', guest: guest.id }] : [];
}
