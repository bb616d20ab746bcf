/** Traces each bad row of the failure table back to its causes. */
import { LEFTOVER_LOCKS } from '#simulator/ha/leftover-locks.ts';
import type { Guest, LocalResource } from '../inventory.ts';
import { areJobsKnown } from '../report/running.ts';
import type { DownReason, Outcome, Row, StorageImpact } from '../report/types.ts';
import { isRead } from '../topics.ts';
import { cephStopCauses } from './ceph.ts';
import type { RiskCode } from './codes.ts';
import { missingDiskFindings } from './disks.ts';
import type { ClusterIndex, Finding } from './finding.ts';
import { poolLossCauses } from './pools.ts';
import { backupFindings, haFaultFindings, haStateFindings, isOnNodeOf, replicaFindings } from './present.ts';
import { failoverNodes, missingResourceFindings, needsReplica } from './targets.ts';
import { quorumCauses } from './votes.ts';

interface Case {
  readonly lookup: ClusterIndex;
  readonly row: Row;
  readonly guest: Guest;
  readonly outcome: Extract<Outcome, { kind: 'down' | 'unknown' }>;
}

const LOCAL_RESOURCE_CODES: Record<LocalResource['kind'], RiskCode> = {
  pci: 'pciDevice',
  usb: 'usbDevice',
  device: 'hostDevice',
  mapping: 'hostDevice',
  other: 'hostDevice',
  path: 'hostPath',
  iso: 'localIso',
  snippet: 'localSnippet',
  unreplicated: 'unreplicatedDisk',
};

function localResourceCauses({ guest, outcome: { tie } }: Case): Finding[] {
  const ties = guest.ties ?? (tie ? [tie] : []);
  return ties.map(({ kind, key }) => ({
    code: LOCAL_RESOURCE_CODES[kind],
    guest: guest.id,
    name: key,
    // A mapping exists to let other nodes provide the device.
    severity: kind === 'mapping' ? 'note' : undefined,
  }));
}

function diskCauses(lookup: ClusterIndex, guest: Guest, node: string | undefined): Finding[] {
  return [
    ...missingDiskFindings(lookup, guest, node),
    ...(needsReplica(lookup, guest) ? replicaFindings(guest) : []),
  ];
}

/**
 * The causes that make these nodes bad failover targets. Unless the HA rules were read, one of them may still keep the
 * guest away from such a node.
 */
function targetCauses(lookup: ClusterIndex, guest: Guest, names: readonly string[]): Finding[] {
  const { inventory } = lookup;
  const isAssumed = (!guest.rule && !isRead(inventory, 'haRules')) || undefined;
  if (guest.isGroupUnknown) return [];
  return inventory.nodes
    .filter(({ name }) => names.includes(name))
    .flatMap((target) => {
      const disks = areJobsKnown(inventory, guest) ? diskCauses(lookup, guest, target.name) : [];
      return [...missingResourceFindings(lookup, guest, target), ...disks].map((finding) =>
        isAssumed && finding.node === target.name ? { isAssumed, ...finding } : finding,
      );
    });
}

function isConfined(lookup: ClusterIndex, guest: Guest): boolean {
  return guest.rule?.isStrict === true && failoverNodes(lookup, guest).length === 0;
}

/** Whether the failure is that of the guest's own node. */
function hasGuestNodeFailed({ row: { failure }, guest }: Case): boolean {
  return failure.kind === 'node' && failure.node === guest.node;
}

/**
 * Lists everything known to prevent the guest's failover, not only the outcome's single reason, so that one fix does
 * not merely reveal the next obstacle.
 */
function failoverObstacles(each: Case): Finding[] {
  const { lookup, guest } = each;
  const { inventory } = lookup;
  if (!hasGuestNodeFailed(each) || inventory.nodes.length === 1) return [];
  const targets = guest.isHa ? failoverNodes(lookup, guest).map(({ name }) => name) : [];
  const mayBeReplicated = ({ code, name }: Finding) =>
    code === 'noReplica' ||
    (code === 'strayDisk' &&
      guest.unsharedDisks?.some(
        ({ key, storage }) => key === name && lookup.storages.get(storage)?.kind === 'zfs',
      ));
  const disks = [...diskCauses(lookup, guest, undefined), ...targetCauses(lookup, guest, targets)].filter(
    (finding) => !guest.isStorageAssumed && (areJobsKnown(inventory, guest) || !mayBeReplicated(finding)),
  );
  const isLocked = guest.lock !== undefined && !LEFTOVER_LOCKS.includes(guest.lock);
  return [
    ...disks,
    ...localResourceCauses(each),
    ...(isLocked ? DOWN_CAUSES.locked(each) : []),
    ...(guest.isHa && isConfined(lookup, guest) ? ruleCauses(each) : []),
  ];
}

function ruleCauses({ lookup, guest }: Case): Finding[] {
  const apart = (lookup.inventory.affinities ?? []).filter(
    ({ isApart, guests }) => isApart && guests.includes(guest.id),
  );
  const names =
    isConfined(lookup, guest) || apart.length === 0 ? [guest.rule?.id] : apart.map(({ id }) => id);
  return names.map((name) => ({ code: 'rule', guest: guest.id, name }));
}

function storageCauses(lookup: ClusterIndex, row: Row, id: string | undefined, guest?: Guest): Finding[] {
  const { failure } = row;
  const storage = lookup.storages.get(id ?? '');
  const place = { name: id, guest: guest?.id };
  // A lost storage path is reported only if a guest hangs because of it, which is not the case on a fenced node, for
  // example.
  if (/cable|switch/i.test(failure.kind)) return guest ? [{ code: 'storageNetwork', ...place }] : [];
  if (storage?.kind === 'ceph') return cephStopCauses(lookup, row, storage.pool);
  if (storage?.kind !== 'external') return [{ code: 'outage', ...place, node: failure.node }];
  if (storage.serverNode !== undefined)
    return [
      { code: 'servedStorage', ...place, node: storage.serverNode, severity: guest ? undefined : 'note' },
    ];
  return [{ code: 'externalStorage', ...place, severity: guest ? 'warning' : 'note', isAssumed: true }];
}

function isStopping({ state }: StorageImpact): boolean {
  return state === 'stalled' || state === 'lost';
}

function lostPoolCauses({ inventory }: ClusterIndex, { failure, impact }: Row): Finding[] {
  return impact.pools
    .filter(({ state }) => !/^(?:ONLINE|DEGRADED|UNKNOWN)$/.test(state))
    .flatMap(({ name }): Finding[] => {
      const pool = inventory.pools.find((each) => each.name === name && each.node === failure.node);
      return pool ? poolLossCauses(pool, failure.disks ?? []) : [{ code: 'outage', node: failure.node }];
    });
}

function onSeveralNodes(code: RiskCode): (each: Case) => Finding[] {
  return ({ lookup, guest }) => [
    lookup.inventory.nodes.length === 1
      ? { code: 'singleNode', node: guest.node }
      : { code, guest: guest.id },
  ];
}

const DOWN_CAUSES: Record<DownReason, (each: Case) => Finding[]> = {
  notHa: onSeveralNodes('notHa'),
  noNode: (each) =>
    each.row.impact.quorum === 'lost' ||
    (each.row.failure.kind === 'node' && each.row.impact.fenced.length > 0)
      ? quorumCauses(each.lookup, each.row)
      : onSeveralNodes('noNode')(each),
  noQuorum: ({ lookup, row }) => quorumCauses(lookup, row),
  noDisk: ({ lookup, guest, outcome }) => diskCauses(lookup, guest, outcome.node),
  noStorage: ({ guest, outcome }) => [
    { code: 'missingStorage', guest: guest.id, node: outcome.node, name: outcome.storage },
  ],
  noBridge: ({ guest, outcome }) => [
    { code: 'missingBridge', guest: guest.id, node: outcome.node, name: outcome.bridge },
  ],
  noMemory: ({ guest, outcome: { node } }) => {
    // Without its present use, only a container's limit is known.
    const isAssumed = (guest.type === 'ct' && guest.usedMemoryMib === undefined) || undefined;
    return [{ code: 'memory', guest: guest.id, node, isAssumed, severity: isAssumed && 'note' }];
  },
  noCpu: ({ guest, outcome }) => [{ code: 'cpu', guest: guest.id, node: outcome.node }],
  noMachine: ({ guest, outcome }) => [
    { code: 'newMachine', guest: guest.id, node: outcome.node, name: guest.machine },
  ],
  rule: ruleCauses,
  tie: localResourceCauses,
  locked: ({ guest }) => [{ code: 'locked', guest: guest.id, name: guest.lock }],
  haOff: ({ lookup }) => haFaultFindings(lookup),
  haState: ({ lookup, guest }) => haStateFindings(lookup, guest),
  noLrm: ({ guest, outcome: { node } }) => [{ code: 'lrmStopped', guest: guest.id, node }],
  unreachable: ({ lookup, guest, outcome }) => {
    const target = outcome.bridge && lookup.inventory.nodes.find(({ name }) => name === outcome.node);
    return target
      ? missingResourceFindings(lookup, guest, target)
      : [{ code: 'clientNetwork', node: guest.node }];
  },
  poolLost: ({ lookup, row }) => lostPoolCauses(lookup, row),
  storage: ({ lookup, row, guest, outcome }) =>
    storageCauses(lookup, row, outcome.storage ?? row.impact.storages.find(isStopping)?.id, guest),
};

function orOutage(causes: Finding[], guest: Guest, { failure }: Row): Finding[] {
  return causes.length > 0 ? causes : [{ code: 'outage', guest: guest.id, node: failure.node }];
}

function guestCauses(lookup: ClusterIndex, row: Row, guest: Guest, outcome: Outcome): Finding[] {
  if (outcome.kind === 'paused') return [];
  if (outcome.kind === 'back') {
    const stale = outcome.isStale ? orOutage(replicaFindings(guest), guest, row) : [];
    return [...stale, ...targetCauses(lookup, guest, outcome.badTargets ?? [])];
  }
  const each = { lookup, row, guest, outcome };
  if (outcome.kind === 'down') {
    const targets = (guest.backups ?? []).flatMap((id) => lookup.storages.get(id) ?? []);
    const unsaved =
      outcome.isOnlyCopy && targets.every((target) => isOnNodeOf(guest, target))
        ? backupFindings(lookup, guest)
        : [];
    return [
      ...orOutage(DOWN_CAUSES[outcome.reason](each), guest, row),
      ...failoverObstacles(each),
      ...unsaved.map((finding): Finding => ({ ...finding, severity: 'critical' })),
    ];
  }
  // The doubts `memory`, `machine`, `tie` and `target` come from pasted facts. The others only mean that the pasted output is
  // incomplete.
  if (outcome.doubt === 'memory') return [...DOWN_CAUSES.noMemory(each), ...failoverObstacles(each)];
  if (outcome.doubt === 'machine') return [...DOWN_CAUSES.noMachine(each), ...failoverObstacles(each)];
  if (outcome.doubt === 'tie') return [...localResourceCauses(each), ...failoverObstacles(each)];
  // What is known to keep the guest from starting still does so, even if something else is in doubt.
  if (guest.isHa && hasGuestNodeFailed(each) && !guest.isNodeAssumed) return failoverObstacles(each);
  const targets = outcome.doubt === 'target' ? failoverNodes(lookup, guest).map(({ name }) => name) : [];
  const ties = guest.isHa && hasGuestNodeFailed(each) ? localResourceCauses(each) : [];
  return [...targetCauses(lookup, guest, targets), ...ties];
}

export function rowFindings(lookup: ClusterIndex, row: Row): Finding[] {
  const { failure, impact } = row;
  const losesQuorum = impact.quorum === 'lost' || (impact.quorum === 'holds' && impact.fenced.length > 0);
  const findings = [
    ...(losesQuorum ? quorumCauses(lookup, row) : []),
    ...lostPoolCauses(lookup, row),
    ...impact.storages.filter(isStopping).flatMap(({ id }) => storageCauses(lookup, row, id)),
    ...row.guests.flatMap(({ id, outcome }) => {
      const guest = lookup.guests.get(id);
      return guest ? guestCauses(lookup, row, guest, outcome) : [];
    }),
  ];
  // That there is only one link is a mere guess without corosync.conf, which "Not checked" asks for.
  const knowsLinks = (lookup.inventory.links ?? lookup.inventory.seenLinks) !== undefined;
  // A finding's own `isAssumed`, such as for the number of links, takes precedence over the row's.
  return findings
    .filter(({ code }) => knowsLinks || code !== 'oneLink')
    .map((finding) => ({ ...finding, isAssumed: finding.isAssumed ?? failure.isAssumed }));
}
