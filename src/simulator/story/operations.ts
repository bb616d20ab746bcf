/**
 * Extracts routine operations, as opposed to faults, from the events: cluster setup, replication, migration, pool
 * maintenance and Ceph's state.
 */
import type { World } from '../cluster.ts';
import type { EventType, SimEvent } from '../kernel/types.ts';
import { createIncrementalScan, type EventScan } from './event-scan.ts';
import { isEventOfType } from './event-steps.ts';
import type { TypedLine } from './steps.ts';

export type OperationKind =
  | `cluster-${'created' | 'joined'}`
  | 'qdevice-added'
  | 'package-installed'
  | 'configured'
  | `replication-${'done' | 'failed'}`
  | 'shutdown-begins'
  | `migration-${'begins' | 'failed'}`
  | `pool-${'created' | 'destroyed' | 'imported' | 'exported' | 'extended'}`
  | `device-${'attached' | 'detached'}`
  | `scrub-${'begins' | 'ends' | 'canceled'}`
  | `expansion-${'begins' | 'ends'}`
  | `removal-${'begins' | 'ends' | 'canceled'}`
  | 'checksum-errors'
  | `snapshot-${'taken' | 'received' | 'restored'}`
  | `dataset-${'created' | 'destroyed' | 'changed'}`
  | `osd-${'up' | 'down' | 'in' | 'out' | 'recovered'}`
  | `ceph-${'monitors' | 'healthy' | 'warns' | 'blocks' | 'resumes'}`;

interface OperationDetails {
  readonly kind: OperationKind;
  /** The names of the affected objects. With `isGuest`, these are VMIDs. */
  readonly about: readonly string[];
  readonly isGuest?: true;
  /** The other party: a target node, a device or a command line. */
  readonly other?: string;
  readonly error?: string;
  /** True for a side effect or routine operation that the user did not request. */
  readonly isMinor?: boolean;
}

export interface Operation extends OperationDetails {
  /** The operation's position in the event sequence. */
  readonly seq: number;
  readonly atMs: number;
  readonly host: string;
}

/** The state accumulated from earlier events. */
class ScanState {
  readonly off = new Set<string>();
  readonly migrating = new Set<string>();
  /** Hosts whose Ceph clients have to wait. */
  readonly stalled = new Set<string>();
  /** Per job: whether its last run failed. */
  readonly hasFailed = new Map<string, boolean>();
  /** The jobs that the user has triggered with `pvesr schedule-now`. */
  readonly requested = new Set<string>();
  readonly #seen = new Set<string>();

  isFirst(key: string): boolean {
    return this.#seen.size < this.#seen.add(key).size;
  }
}

const details = (kind: OperationKind, name: string, other?: string): OperationDetails => ({
  kind,
  about: [name],
  ...(other === undefined ? {} : { other }),
});

function replication(
  { data }: SimEvent<'replication.ended'>,
  scanState: ScanState,
): OperationDetails | undefined {
  const { job, guest, target, error } = data;
  const isChanged = scanState.hasFailed.get(job) !== (error !== undefined);
  const isRequested = scanState.requested.delete(job);
  scanState.hasFailed.set(job, error !== undefined);
  if (scanState.migrating.has(guest)) return undefined;
  return {
    ...details(error === undefined ? 'replication-done' : 'replication-failed', guest, target),
    ...(error === undefined ? {} : { error }),
    isGuest: true,
    isMinor: !isRequested && (!isChanged || scanState.off.has(target)),
  };
}

function cephIo(
  { host = '', data }: SimEvent<'ceph.io'>,
  { stalled }: ScanState,
): OperationDetails | undefined {
  const isBlocked = data.stalled.length > 0;
  if (isBlocked === stalled.has(host)) return undefined;
  if (isBlocked) stalled.add(host);
  else stalled.delete(host);
  return details(isBlocked ? 'ceph-blocks' : 'ceph-resumes', host);
}

type EventReaders = {
  readonly [K in EventType]?: (event: SimEvent<K>, scanState: ScanState) => OperationDetails | undefined;
};

const eventReaders: EventReaders = {
  'quorum.gained': ({ host = '', data }, scanState) =>
    scanState.isFirst(`quorate ${host}`)
      ? details(data.votes === 1 ? 'cluster-created' : 'cluster-joined', host)
      : undefined,
  'quorum.device-vote': ({ host = '', data }, scanState) =>
    data.hasVote && scanState.isFirst(`qdevice ${host}`) ? details('qdevice-added', host) : undefined,
  'os.package-installed': ({ data }) =>
    data.package.startsWith('lib') ? undefined : details('package-installed', data.package),
  'replication.ended': replication,
  'migration.started': ({ data: { vmid, target } }, { migrating }) => {
    migrating.add(vmid);
    return { ...details('migration-begins', vmid, target), isGuest: true };
  },
  'migration.ended': ({ data: { vmid, target, error } }, { migrating }) => {
    migrating.delete(vmid);
    if (error === undefined) return undefined;
    return { ...details('migration-failed', vmid, target), isGuest: true, error };
  },
  // The downtime begins here, and not when the guest is off.
  'guests.shutting-down': ({ data }) => ({ ...details('shutdown-begins', data.vmid), isGuest: true }),
  'zfs.pool-created': ({ data }) => details('pool-created', data.pool),
  'zfs.pool-destroyed': ({ data }) => details('pool-destroyed', data.pool),
  'zfs.pool-exported': ({ data }) => ({ ...details('pool-exported', data.pool), isMinor: true }),
  'zfs.pool-imported': ({ data }) => ({ ...details('pool-imported', data.pool), isMinor: true }),
  'zfs.vdevs-added': ({ data }) => details('pool-extended', data.pool),
  'zfs.device-attached': ({ data }) =>
    details(data.as === 'raidz' ? 'expansion-begins' : 'device-attached', data.pool, data.device),
  'zfs.device-detached': ({ data }) => details('device-detached', data.pool, data.device),
  'zfs.expansion-finished': ({ data }) => details('expansion-ends', data.pool),
  'zfs.removal-finished': ({ data }) => details('removal-ends', data.pool),
  'zfs.removal-canceled': ({ data }) => details('removal-canceled', data.pool),
  'zfs.checksum-errors': ({ data }) => details('checksum-errors', data.pool),
  'zfs.scan-started': ({ data }) =>
    data.function === 'scrub' ? details('scrub-begins', data.pool) : undefined,
  'zfs.scan-canceled': ({ data }) => details('scrub-canceled', data.pool),
  // Resilvers and repairs are omitted here because fault stories report them.
  'zfs.scan-finished': ({ data }) =>
    data.function === 'scrub' && data.repairedBytes === 0 ? details('scrub-ends', data.pool) : undefined,
  'ceph.osd': ({ data: { osd, state } }) => ({
    ...details(`osd-${state}`, `osd.${osd}`),
    isMinor: state === 'in' || state === 'recovered',
  }),
  'ceph.quorum': ({ data }) => ({ kind: 'ceph-monitors', about: data.monitors, isMinor: true }),
  'ceph.health': ({ data: { checks } }) =>
    checks.length === 0
      ? { kind: 'ceph-healthy', about: [] }
      : { kind: 'ceph-warns', about: checks, isMinor: true },
  'ceph.io': cephIo,
};

function read<K extends EventType>(event: SimEvent<K>, scanState: ScanState): OperationDetails | undefined {
  const reader: ((event: SimEvent<K>, scanState: ScanState) => OperationDetails | undefined) | undefined =
    eventReaders[event.type];
  return reader?.(event, scanState);
}

/** Commands that change a configuration and emit no event of their own. */
const CONFIGURES =
  /^(?:pvesm (?:add|set|remove)|ha-manager (?:add|set|remove|rules \w+)|pvesr (?:create-local-job|update|delete|enable|disable)|pveceph (?:init|(?:mon|pool) (?:create|destroy))|ceph osd (?:pool )?(?:un)?set|(?:qm|pct) (?:create|destroy)|zpool (?:clear|set)|zfs rewrite)\b/;

/** Matches the kinds of operation that affect several hosts or OSDs at once. */
const SHARED = /^(osd-|ceph-(blocks|resumes)|qdevice-)/;
const SAME_MOMENT_MS = 1000;

/**
 * Adds an operation. A routine replication run replaces the previous one with the same result, and `SHARED`
 * operations within one second are merged.
 */
function add(operations: Operation[], operation: Operation): void {
  const { kind, atMs, about, other, isMinor } = operation;
  if (isMinor && kind.startsWith('replication-')) {
    const previous = operations.findLastIndex(
      (one) => one.isMinor && one.kind === kind && one.about[0] === about[0] && one.other === other,
    );
    if (previous >= 0) operations.splice(previous, 1);
  }
  const at = SHARED.test(kind) ? operations.findLastIndex((one) => one.kind === kind) : -1;
  const last = operations[at];
  if (last && atMs - last.atMs < SAME_MOMENT_MS && !about.some((name) => last.about.includes(name)))
    operations[at] = { ...last, about: [...last.about, ...about] };
  else operations.push(operation);
}

/**
 * Creates a scan that collects operations from events. `succeededLine` returns the line of a command that has ended
 * with exit code 0.
 */
function scanOperations(
  { firstRunSeq = 0 }: Pick<World, 'firstRunSeq'>,
  succeededLine: TypedLine,
): EventScan<Operation> {
  const scanState = new ScanState();
  const operations: Operation[] = [];
  const readEvent = (event: SimEvent) => {
    const { seq, atMs, host = '' } = event;
    if (isEventOfType(event, 'hardware.power-off')) scanState.off.add(host);
    if (isEventOfType(event, 'os.booted')) scanState.off.delete(host);
    const line = succeededLine(event)?.trim();
    for (const [, job = ''] of line?.matchAll(/pvesr schedule-now (\S+?)(?=;|\s|$)/g) ?? [])
      scanState.requested.add(job);
    const command = line && CONFIGURES.exec(line)?.[0];
    const found = command ? details('configured', command, line) : read(event, scanState);
    if (found && atMs >= 0 && seq >= firstRunSeq) add(operations, { ...found, seq, atMs, host });
  };
  return { items: operations, read: readEvent };
}

/** Lists a World's routine operations since the end of the scenario's setup. */
export const operationsOf = createIncrementalScan(scanOperations);
