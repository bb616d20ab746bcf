/** Findings about the cluster's present state, before any further failure. */

import { CRASHED_STATES, type Guest, type Replica, type Storage } from '../inventory.ts';
import { releaseOf } from '../report/releases.ts';
import { cephFindings } from './ceph.ts';
import type { RiskCode } from './codes.ts';
import { missingJobFindings } from './disks.ts';
import { fillLevelFindings } from './fill-levels.ts';
import { type ClusterIndex, diskStorages, distinct, type Finding } from './finding.ts';
import { networkFindings } from './network.ts';
import { poolFindings } from './pools.ts';
import { failoverNodes } from './targets.ts';
import { voteFindings } from './votes.ts';

const REPLICA_CODES = {
  ok: undefined,
  disabled: 'replicaDisabled',
  failing: 'replicaFailing',
  neverRun: 'replicaNeverRun',
  overdue: 'replicaOverdue',
} as const satisfies Record<NonNullable<Replica['state']>, RiskCode | undefined>;

export function replicaFindings({ id, replicas }: Guest): Finding[] {
  return replicas.flatMap(({ node, state = 'ok', hasFailed }) =>
    distinct([REPLICA_CODES[state], hasFailed ? REPLICA_CODES.failing : undefined]).map((code) => ({
      code,
      guest: id,
      node,
    })),
  );
}

export function haFaultFindings({ inventory: { haFault, lacksMaster } }: ClusterIndex): Finding[] {
  return [
    ...(haFault === 'disarmed' ? [{ code: 'haDisarmed' } as const] : []),
    ...(haFault === 'noMaster' || lacksMaster ? [{ code: 'haNoMaster' } as const] : []),
  ];
}

/**
 * Returns the findings for a guest's HA state. If the guest is frozen or queued because an HA service is off, that
 * service is reported as the cause.
 */
export function haStateFindings(lookup: ClusterIndex, { id: guest, node, haState }: Guest): Finding[] {
  if (haState === 'error') return [{ code: 'haError', guest }];
  if (haState === 'recovery') return [{ code: 'haRecovery', guest }];
  if (haState !== 'freeze' && haState !== 'queued') return [];
  const faults = haFaultFindings(lookup);
  if (faults.length > 0) return faults;
  if (haState === 'queued') return [{ code: 'haQueued', guest }];
  const home = lookup.inventory.nodes.find(({ name }) => name === node);
  return [
    home?.lrm === 'stopped' && !home.isOffline
      ? { code: 'lrmStopped', guest, node }
      : { code: 'haFrozen', guest },
  ];
}

function lrmFindings({ inventory: { nodes, guests } }: ClusterIndex): Finding[] {
  const severity = guests.some(({ isHa }) => isHa) ? undefined : 'note';
  return nodes.flatMap(({ name, lrm, isOffline, isStoppedInMaintenance, stoppedUnits = [] }) => {
    const findings: Finding[] = lrm === 'maintenance' ? [{ code: 'maintenance', node: name }] : [];
    if (isStoppedInMaintenance || (lrm === 'stopped' && !isOffline))
      findings.push({ code: 'lrmStopped', node: name, severity });
    for (const unit of stoppedUnits)
      findings.push({ code: 'haUnitStopped', node: name, name: unit, severity });
    return findings;
  });
}

function inactiveStorageFindings({ inventory: { storages, guests } }: ClusterIndex): Finding[] {
  const used = new Set(
    guests.flatMap((guest) => guest.storages.flatMap((id) => [id, `${id} ${guest.node}`])),
  );
  // A disabled storage matters only where a guest should be running from it.
  const usersOf = (id: string) =>
    distinct(
      guests.filter((guest) => !guest.isStopped && guest.storages.includes(id)).map(({ node }) => node),
    );
  return storages.flatMap(({ id, inactiveOn = [], isInactiveSomewhere, isDisabled }) =>
    (isDisabled ? usersOf(id) : isInactiveSomewhere ? [...inactiveOn, undefined] : inactiveOn).map(
      (node): Finding => {
        const severity = used.has(node ? `${id} ${node}` : id) ? 'critical' : 'warning';
        return { code: 'inactiveStorage', name: id, node, severity };
      },
    ),
  );
}

/** Whether the storage is lost together with the guest's node. */
export function isOnNodeOf({ node }: Guest, { kind, server = '', serverNode }: Storage): boolean {
  return (
    kind === 'local' || kind === 'zfs' || serverNode === node || /^(?:localhost$|127\.|::1$)/.test(server)
  );
}

/** Whether a backup storage is inside the cluster, or on the server that holds the guest's disks. */
function sharesFate(lookup: ClusterIndex, guest: Guest, target: Storage | undefined): boolean {
  if (!target) return false;
  if (isOnNodeOf(guest, target) || target.kind === 'ceph' || target.serverNode !== undefined) return true;
  return diskStorages(lookup, guest).some(
    ({ id, server }) => id === target.id || (server !== undefined && server === target.server),
  );
}

export function backupFindings(lookup: ClusterIndex, guest: Guest): Finding[] {
  const { id, backups } = guest;
  if (!backups) return [];
  if (backups.length === 0) return [{ code: 'noBackup', guest: id }];
  const isUnsafe = backups.every((name) => sharesFate(lookup, guest, lookup.storages.get(name)));
  return isUnsafe ? backups.map((name) => ({ code: 'localBackup', guest: id, name })) : [];
}

/** Frequent backups inside the cluster do not make up for rare ones outside. */
function rareBackupFindings(lookup: ClusterIndex, guest: Guest): Finding[] {
  const { id, backups = [], rareBackups = [] } = guest;
  const safe = backups.filter((name) => !sharesFate(lookup, guest, lookup.storages.get(name)));
  const counted = safe.length > 0 ? safe : backups;
  const isRare = counted.every((name) => rareBackups.some(({ storage }) => storage === name));
  return isRare ? counted.map((name) => ({ code: 'rareBackup', guest: id, name })) : [];
}

function boundBackupFindings(lookup: ClusterIndex, guest: Guest): Finding[] {
  const { id, isHa, unsavedOn } = guest;
  if (!isHa || !unsavedOn) return [];
  return failoverNodes(lookup, guest)
    .filter(({ name }) => unsavedOn.includes(name))
    .map(({ name }) => ({ code: 'boundBackup', guest: id, node: name }));
}

function haltFindings({ id: guest, halted: name, isDownDespiteHa }: Guest): Finding[] {
  if (!name) return isDownDespiteHa ? [{ code: 'haGuestDown', guest }] : [];
  return [
    { code: CRASHED_STATES.some((state) => state === name) ? 'guestHalted' : 'guestPaused', guest, name },
  ];
}

/** Findings for disks on a storage that another guest serves. The failure table cannot tell whether that one returns in time. */
function guestServerFindings(lookup: ClusterIndex, guest: Guest): Finding[] {
  return diskStorages(lookup, guest)
    .filter(({ serverGuest }) => serverGuest !== undefined)
    .map(({ id: name, serverNode: node }) => ({
      code: 'servedStorage',
      severity: 'warning',
      guest: guest.id,
      node,
      name,
    }));
}

/** Findings for disks excluded from backups. Data disks are often excluded on purpose, so they get only a note. */
function excludedDiskFindings({ id: guest, backups = [], unsavedDisks = [] }: Guest): Finding[] {
  return (backups.length > 0 ? unsavedDisks : []).map(({ key: name, isSystem }) => ({
    code: 'unsavedDisk',
    guest,
    name,
    severity: isSystem ? undefined : 'note',
  }));
}

function releaseFindings({ inventory: { nodes } }: ClusterIndex): Finding[] {
  const findings = nodes.flatMap((node): Finding[] => {
    const name = releaseOf(node);
    return name ? [{ code: 'mixedReleases', node: node.name, name }] : [];
  });
  return distinct(findings.map(({ name }) => name)).length > 1 ? findings : [];
}

/** Findings for the settings that confirm a write before it is on a disk. */
function unsafeWriteFindings({ inventory: { guests, unsyncedDatasets = [] } }: ClusterIndex): Finding[] {
  return [
    ...guests.flatMap(({ id: guest, unflushedDisks = [] }) =>
      unflushedDisks.map((name): Finding => ({ code: 'unsafeCache', guest, name })),
    ),
    ...unsyncedDatasets.map((dataset): Finding => ({ code: 'syncDisabled', ...dataset })),
  ];
}

export function currentStateFindings(lookup: ClusterIndex): Finding[] {
  const { guests, pools, formerNodes = [] } = lookup.inventory;
  return [
    ...haFaultFindings(lookup),
    ...lrmFindings(lookup),
    ...formerNodes.map((name): Finding => ({ code: 'formerNode', name })),
    ...voteFindings(lookup),
    ...pools.flatMap(poolFindings),
    ...cephFindings(lookup),
    ...networkFindings(lookup),
    ...fillLevelFindings(lookup.inventory),
    ...inactiveStorageFindings(lookup),
    ...releaseFindings(lookup),
    ...unsafeWriteFindings(lookup),
    ...guests.flatMap((guest) => [
      ...haStateFindings(lookup, guest),
      ...replicaFindings(guest),
      ...missingJobFindings(lookup, guest),
      ...haltFindings(guest),
      ...guestServerFindings(lookup, guest),
      ...backupFindings(lookup, guest),
      ...rareBackupFindings(lookup, guest),
      ...boundBackupFindings(lookup, guest),
      ...excludedDiskFindings(guest),
    ]),
  ];
}
