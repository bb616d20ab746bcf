/** Converts simulation events to steps of a fault story (see `step.ts`). Most events produce none. */

import { ACTIVE_ROUND_MS } from '../ha/live/rounds.ts';
import { CLIENT_TIMEOUT_MS, DEVICE_TIMEOUT_MS } from '../ha/live/watchdog.ts';
import type { EventType, SimEvent } from '../kernel/types.ts';
import { stepOfHaReport } from './ha-steps.ts';
import type { StepDetails, StepDraft } from './step.ts';

/** The context needed to interpret a single event. */
export interface EventContext {
  /** Name of the node with this id. */
  readonly nameOf: (nodeId: number) => string;
  /** The event that led to this one. */
  readonly causeOf: (event: SimEvent) => SimEvent | undefined;
  /** Is the host up, and neither booting nor shutting down? */
  readonly isUp: (host: string | undefined) => boolean;
}

type Converters = {
  readonly [K in EventType]?: (event: SimEvent<K>, context: EventContext) => StepDraft | undefined;
};

/** The services that a node needs to take part in the cluster. */
const CLUSTER_UNITS: ReadonlySet<string> = new Set([
  'corosync',
  'pve-cluster',
  'pve-ha-crm',
  'pve-ha-lrm',
  'watchdog-mux',
  'corosync-qdevice',
  'corosync-qnetd',
]);

const WATCHDOG_CLIENTS = { crm: 'CRM', lrm: 'LRM' } as const;
const POWER_OFF = { loss: 'power-cut', reset: 'reset', shutdown: 'shut-down' } as const;
const GUEST_END = { 'host-lost': 'guest-lost', stop: 'guest-stopped', shutdown: 'guest-shut-down' } as const;

function draft(what: StepDetails, ...names: readonly (string | undefined)[]): StepDraft {
  return { what, about: names.filter((name) => name !== undefined) };
}

export function isEventOfType<T extends EventType>(
  event: SimEvent | undefined,
  type: T,
): event is SimEvent<T> {
  return event?.type === type;
}

type UnitEvent = 'os.unit-failed' | 'os.unit-stopped' | 'os.unit-ready';

/** Converts a cluster service's event while its host is up. Starts and stops during boot and shutdown are omitted. */
function unit(kind: 'unit-died' | 'unit-stopped' | 'unit-back') {
  return ({ host, data: { unit } }: SimEvent<UnitEvent>, { isUp }: EventContext): StepDraft | undefined =>
    CLUSTER_UNITS.has(unit) && isUp(host) ? draft({ kind, unit }, host) : undefined;
}

function powerOff(event: SimEvent<'hardware.power-off'>, { causeOf }: EventContext): StepDraft {
  const cause = causeOf(event);
  if (!isEventOfType(cause, 'ha.watchdog-expired') && !isEventOfType(cause, 'ha.watchdog-abandoned'))
    return draft({ kind: POWER_OFF[event.data.reason] }, event.host);
  return {
    ...draft({ kind: 'watchdog-reset' }, event.host),
    waitedFor: { what: 'watchdog-device', ms: DEVICE_TIMEOUT_MS },
  };
}

function membership(event: SimEvent<'quorum.membership'>, context: EventContext): StepDraft | undefined {
  const { ring, left, failed, joined } = event.data;
  const members = ring.members.map(context.nameOf);
  const gone = left.map(context.nameOf);
  if (failed.length > 0) {
    const cause = context.causeOf(event);
    const reading = draft({ kind: 'left-out', gone }, ...members);
    if (!isEventOfType(cause, 'quorum.processor-failed')) return reading;
    return { ...reading, waitedFor: { what: 'consensus', ms: cause.data.consensusMs } };
  }
  if (left.length > 0) return draft({ kind: 'left', gone }, ...members);
  return joined.length > 0 && members.length > 1 ? draft({ kind: 'joined' }, ...members) : undefined;
}

type QuorumEvent = SimEvent<'quorum.lost' | 'quorum.gained' | 'quorum.synchronized'>;

/** A quorum step with its vote count. After a new membership, it may have waited for the QDevice. */
function quorumStep(
  kind: 'quorum-lost' | 'quorum-gained' | 'quorum-kept',
  event: QuorumEvent,
  { causeOf }: EventContext,
): StepDraft {
  const { votes, quorum } = event.data;
  const reading = draft({ kind, votes, quorum }, event.host);
  const cause = causeOf(event);
  const hasWaited = isEventOfType(cause, 'quorum.membership') && cause.data.waitsForDevice;
  return hasWaited ? { ...reading, waitedFor: { what: 'device-vote' } } : reading;
}

function synchronized(event: SimEvent<'quorum.synchronized'>, context: EventContext): StepDraft | undefined {
  const cause = context.causeOf(event);
  const isSmaller = isEventOfType(cause, 'quorum.membership') && cause.data.left.length > 0;
  const { isQuorate, wasQuorate } = event.data;
  return isSmaller && isQuorate && wasQuorate ? quorumStep('quorum-kept', event, context) : undefined;
}

/**
 * The step for a guest's start. A start by HA includes the wait for the LRM's next round; a manual start or a
 * migration has no wait.
 */
function starting(event: SimEvent<'guests.starting'>, { causeOf }: EventContext): StepDraft {
  const reading = draft({ kind: 'guest-starts' }, event.data.vmid);
  if (!isEventOfType(causeOf(event), 'ha.report')) return reading;
  return { ...reading, waitedFor: { what: 'lrm-round', maxMs: ACTIVE_ROUND_MS } };
}

const converters: Converters = {
  'hardware.power-off': powerOff,
  'hardware.power-on': ({ host, data }) =>
    data.reason === 'reset' ? undefined : draft({ kind: 'powered-on' }, host),
  'hardware.cable': ({ host, data }) =>
    draft({ kind: data.cable === 'plugged' ? 'cable-in' : 'cable-out', nic: data.nic }, host),
  'hardware.nic': ({ host, data }) =>
    draft({ kind: data.isUp ? 'cable-in' : 'cable-out', nic: data.nic }, host),
  'hardware.switch': ({ data }) => draft({ kind: `switch-${data.power}` }, data.switch),
  'hardware.feed': ({ data }) => draft({ kind: `feed-${data.power}` }, data.feed),
  'hardware.path': ({ data: { isCut, from, to, network } }) =>
    draft({ kind: isCut ? 'path-cut' : 'path-back', from, to }, network),
  'hardware.partition': ({ data }) => draft({ kind: 'partition', groups: data.groups }),
  'hardware.heal': () => draft({ kind: 'paths-healed' }),
  'hardware.disk-pulled': ({ data }) => draft({ kind: 'disk-out' }, data.disk),
  'hardware.disk-plugged': ({ data }) => draft({ kind: 'disk-in' }, data.disk),
  'hardware.disk-errors': ({ data }) =>
    draft({ kind: data.readPercent + data.writePercent > 0 ? 'disk-errors' : 'disk-well' }, data.disk),
  'os.booted': ({ host }) => draft({ kind: 'booted' }, host),
  'os.unit-failed': unit('unit-died'),
  'os.unit-stopped': unit('unit-stopped'),
  'os.unit-ready': unit('unit-back'),

  // The timeout counts from the last token, which arrived just before the fault.
  'quorum.processor-failed': ({ host, atMs, data: { tokenMs } }) => ({
    ...draft({ kind: 'token-lost' }, host),
    waitedFor: { what: 'token', ms: tokenMs, sinceMs: atMs - tokenMs },
  }),
  'quorum.membership': membership,
  'quorum.link-down': ({ data: { peerNodeId, linkNumber, bestLink } }, { nameOf }) =>
    bestLink === undefined
      ? undefined
      : draft({ kind: 'link-down', linkNumber, bestLink }, nameOf(peerNodeId)),
  'quorum.synchronized': synchronized,
  'quorum.lost': (event, context) => quorumStep('quorum-lost', event, context),
  'quorum.gained': (event, context) => quorumStep('quorum-gained', event, context),
  'quorum.expected-votes': ({ host, data: { expectedVotes: expected, quorum } }) =>
    draft({ kind: 'votes-expected', expected, quorum }, host),
  'quorum.device-vote': ({ host, data: { hasVote, votes, quorum } }) =>
    draft({ kind: hasVote ? 'device-vote-back' : 'device-vote-lost', votes, quorum }, host),

  'pmxcfs.logged': ({ host, data }, { isUp }) =>
    data.entry.kind === 'disconnected' && isUp(host) ? draft({ kind: 'corosync-missed' }, host) : undefined,

  'ha.report': stepOfHaReport,
  'ha.watchdog-abandoned': ({ host }) => draft({ kind: 'watchdog-orphaned', client: 'watchdog-mux' }, host),
  'ha.watchdog-expired': ({ host, data: { client, cause, fedAtMs } }) =>
    cause === 'not-closed'
      ? draft({ kind: 'watchdog-orphaned', client: WATCHDOG_CLIENTS[client] }, host)
      : {
          ...draft({ kind: 'watchdog-expired' }, host),
          waitedFor: { what: 'watchdog', ms: CLIENT_TIMEOUT_MS, sinceMs: fedAtMs },
        },

  'guests.ended': ({ data }) =>
    data.reason === 'moved' ? undefined : draft({ kind: GUEST_END[data.reason] }, data.vmid),
  'guests.out-of-space': ({ data }) => draft({ kind: 'guest-out-of-space' }, data.vmid),
  'guests.paused': ({ data }) => draft({ kind: 'guest-paused' }, data.vmid),
  'guests.resumed': ({ data }) => draft({ kind: 'guest-resumed' }, data.vmid),
  'guests.starting': starting,
  'guests.booted': ({ data }) => ({
    ...draft({ kind: 'guest-answers' }, data.vmid),
    waitedFor: { what: 'boot' },
  }),
  'migration.moved': ({ data: { vmid, source, pauseMs } }) =>
    draft({ kind: 'guest-moved', from: source, pauseMs }, vmid),

  'zfs.device-state': ({ data: { pool, device, state } }) =>
    draft({ kind: 'device-state', pool, state }, device),
  'zfs.pool-suspended': ({ data }) => draft({ kind: 'pool-suspended', pool: data.pool }, data.device),
  'zfs.pool-resumed': ({ data }) => draft({ kind: 'pool-resumed', pool: data.pool }),
  'zfs.scan-started': ({ data: { pool, function: name } }) =>
    name === 'resilver' ? draft({ kind: 'resilver-begins', pool }) : undefined,
  'zfs.scan-finished': ({ data: { pool, function: name, repairedBytes: bytes } }) => {
    if (name === 'resilver') return draft({ kind: 'resilver-ends', pool });
    return bytes > 0 ? draft({ kind: 'scrub-repaired', pool, bytes }) : undefined;
  },
};

/** The story step for an event; undefined if it has none. */
export function stepOfEvent<K extends EventType>(
  event: SimEvent<K>,
  context: EventContext,
): StepDraft | undefined {
  const reading: ((event: SimEvent<K>, context: EventContext) => StepDraft | undefined) | undefined =
    converters[event.type];
  return reading?.(event, context);
}
