/** Guest outages: how long clients got no response, and what an unavailable guest is waiting for. */
import type { World } from '../cluster.ts';
import { answeredSpans } from '../guests/client-reach.ts';
import { findGuest, guestConfig, locateGuest } from '../guests/config.ts';
import { type Downtime, downtimes } from '../guests/heartbeat.ts';
import { guestKindOf, VM } from '../guests/kinds.ts';
import type { RunningGuest } from '../guests/types.ts';
import { ClusterFileError } from '../ha/cluster-error.ts';
import { readManagerStatus } from '../ha/live/files.ts';
import { resourcesOf } from '../ha/live/resources.ts';
import { agentLock, MANAGER_LOCK, OFFLINE_DELAY_S } from '../ha/types.ts';
import { isWritable } from '../pmxcfs/cluster-status.ts';
import { type GuestFile, guestsOf } from '../pmxcfs/guests.ts';
import { lockExpiryMs, lockedSinceMs } from '../pmxcfs/locks.ts';
import { quorumView } from '../quorum/views.ts';
import { tasksOf } from '../tasks/tasks.ts';
import type { StepKind, StoryStep } from './step.ts';
import type { Story } from './stories.ts';

/** The reason why a guest is currently unavailable. `untilAtMs` is the earliest time at which the wait can end. */
export type Obstacle =
  /**
   * `disk-silent`: the guest's disk does not respond. `unreached`: the guest runs but is cut off from the LAN.
   * `order`: the LRM has not executed the start yet. `unnoticed`: the HA manager has not detected the node's failure
   * yet.
   */
  | {
      readonly kind:
        | 'boots'
        | 'shuts-down'
        | 'paused'
        | 'io-error'
        | 'no-space'
        | 'disk-silent'
        | 'unreached'
        | 'order'
        | 'recovery'
        | 'unnoticed';
      readonly node: string;
    }
  /** No node has quorum. `node` is one that is running. */
  | { readonly kind: 'no-quorum'; readonly node: string; readonly votes: number; readonly quorum: number }
  | { readonly kind: 'all-off' | 'stopped-on-request' | 'not-started' | 'status-unreadable' }
  /** The HA resource is in the state `error`. `problem` is the error of its last start on that node. */
  | { readonly kind: 'error'; readonly node: string; readonly problem?: string }
  /** The guest's node is down, and it is not an HA resource, so it is not recovered. */
  | { readonly kind: 'not-ha'; readonly node: string }
  | {
      readonly kind: 'manager-lock' | 'offline-delay' | 'lock-lifetime';
      readonly node: string;
      readonly untilAtMs: number;
      /** The lock has expired, but the CRM has not acquired it yet. */
      readonly hasExpired?: true;
    };

export interface Outage extends Downtime {
  readonly vmid: string;
  /** The guest's configured name. */
  readonly name?: string;
  /** The reason why the guest is still unavailable; absent once the outage is over. */
  readonly obstacle?: Obstacle;
  /** The time range of the acknowledged writes that were lost. */
  readonly lost?: { readonly fromMs: number; readonly untilMs: number };
}

function lockObstacle(
  world: World,
  host: string,
  kind: 'manager-lock' | 'lock-lifetime',
  node: string,
): Obstacle {
  const sinceMs = lockedSinceMs(world, host, kind === 'manager-lock' ? MANAGER_LOCK : agentLock(node));
  const untilAtMs = sinceMs === undefined ? world.kernel.nowMs : lockExpiryMs(sinceMs);
  return { kind, node, untilAtMs, ...(untilAtMs <= world.kernel.nowMs ? { hasExpired: true } : {}) };
}

function withoutQuorum(world: World): Obstacle {
  for (const host of Object.keys(world.pmxcfs.hosts)) {
    const view = quorumView(world, host);
    if (view) return { kind: 'no-quorum', node: host, votes: view.totalVotes, quorum: view.quorum };
  }
  return { kind: 'all-off' };
}

/** The obstacle for a service whose node has not executed the manager's command. */
function awaitingNode(world: World, host: string, node: string): Obstacle {
  const manager = Object.values(world.ha.hosts).find(({ crm }) => crm?.state.status === 'master')?.crm;
  if (manager === undefined) return lockObstacle(world, host, 'manager-lock', node);
  const state = readManagerStatus(world, host).node_status[node];
  const lastSeenS = manager.state.manager?.lastSeenS[node];
  if (state !== 'unknown' || lastSeenS === undefined)
    return { kind: world.os[node]?.boot === 'up' ? 'order' : 'unnoticed', node };
  const untilAtMs = (lastSeenS + OFFLINE_DELAY_S) * 1000 - world.kernel.startEpochMs;
  return { kind: 'offline-delay', node, untilAtMs };
}

/** The obstacle for a service in the state `error`, with the reason from the node's task log. */
function failedStart(world: World, node: string, vmid: string): Obstacle {
  const start = tasksOf(world, node).find(({ id, type }) => id === vmid && /^(?:qm|vz)start$/.test(type));
  const { status = 'OK' } = start ?? {};
  return { kind: 'error', node, ...(status === 'OK' ? {} : { problem: status }) };
}

function serviceObstacle(world: World, host: string, { vmid, node, type }: GuestFile): Obstacle {
  const sid = `${guestKindOf(type).service}:${vmid}`;
  const resource = resourcesOf(world, host).find((one) => one.sid === sid);
  if (resource === undefined)
    return world.os[node]?.boot === 'up' ? { kind: 'not-started' } : { kind: 'not-ha', node };
  const wanted = resource.properties.state ?? 'started';
  if (wanted !== 'started' && wanted !== 'enabled') return { kind: 'stopped-on-request' };
  switch (readManagerStatus(world, host).service_status[sid]?.state) {
    case 'fence':
      return lockObstacle(world, host, 'lock-lifetime', node);
    case 'recovery':
      return { kind: 'recovery', node };
    case 'error':
      return failedStart(world, node, vmid);
    default:
      return awaitingNode(world, host, node);
  }
}

/** The reason why a running guest does not respond. */
function runningGuestObstacle({
  phase,
  isPaused,
  isHanging,
  outOfSpace,
}: RunningGuest): 'boots' | 'shuts-down' | 'paused' | 'io-error' | 'no-space' | 'disk-silent' | 'unreached' {
  if (isPaused) return 'paused';
  if (outOfSpace) return outOfSpace === 'io-error' ? 'io-error' : 'no-space';
  if (isHanging) return 'disk-silent';
  if (phase === 'shutting-down') return 'shuts-down';
  return phase === 'up' ? 'unreached' : 'boots';
}

/** Determines why a guest is currently unavailable. */
export function obstacleOf(world: World, vmid: string): Obstacle {
  const running = Object.entries(world.guests.running).find(([, guests]) => guests[vmid] !== undefined);
  if (running) {
    const [node, { [vmid]: guest }] = running;
    return { kind: guest === undefined ? 'boots' : runningGuestObstacle(guest), node };
  }
  const host = Object.keys(world.pmxcfs.hosts).find((name) => isWritable(world, name));
  if (host === undefined) return withoutQuorum(world);
  const guest = findGuest(world, host, vmid);
  try {
    return guest === undefined ? { kind: 'not-started' } : serviceObstacle(world, host, guest);
  } catch (error) {
    if (error instanceof ClusterFileError) return { kind: 'status-unreadable' };
    throw error;
  }
}

/** The guest's configured name or hostname. */
export function guestName(world: World, vmid: string): string | undefined {
  const file = locateGuest(world, vmid);
  if (file === undefined) return undefined;
  const config = guestConfig(world, file.host, file.type, vmid, file.node);
  return config?.name ?? config?.hostname;
}

/** A label such as `VM 100` or `CT 101`. */
export function guestLabel(world: World, vmid: string): string {
  // With every node off, only the stored databases know the guest.
  const stored = () => Object.values(world.pmxcfs.hosts).flatMap(({ database }) => guestsOf(database));
  const type = (locateGuest(world, vmid) ?? stored().find((guest) => guest.vmid === vmid))?.type;
  return `${(type === undefined ? VM : guestKindOf(type)).noun} ${vmid}`;
}

const GUEST_STOPPING_STEPS: ReadonlySet<StepKind> = new Set([
  'guest-lost',
  'guest-stopped',
  'guest-shut-down',
  'guest-paused',
  'guest-out-of-space',
] satisfies StepKind[]);

/** The time range of the writes that were lost in an outage, if any. */
function lostIn(
  world: World,
  vmid: string,
  { sinceMs, untilAtMs = Number.POSITIVE_INFINITY }: Downtime,
): Outage['lost'] {
  const found = world.guests.lostData[vmid]?.find(
    ({ foundAtMs }) => sinceMs <= foundAtMs && foundAtMs <= untilAtMs,
  );
  return found && found.fromMs < sinceMs ? { fromMs: found.fromMs, untilMs: sinceMs } : undefined;
}

function outageOf(world: World, vmid: string, gap: Downtime): Outage {
  const name = guestName(world, vmid);
  const obstacle = gap.untilAtMs === undefined ? obstacleOf(world, vmid) : undefined;
  const lost = lostIn(world, vmid, gap);
  return {
    vmid,
    ...gap,
    ...(name === undefined ? {} : { name }),
    ...(obstacle === undefined ? {} : { obstacle }),
    ...(lost === undefined ? {} : { lost }),
  };
}

/** Steps that cut clients off from every guest of a host. */
const CUTS: ReadonlySet<StepKind> = new Set([
  'cable-out',
  'switch-off',
  'path-cut',
  'partition',
] satisfies StepKind[]);
/** The time span that one story step covers, since identical events within a second are merged. */
const STEP_MS = 1000;

/** The guest's downtimes that belong to a step, which either stopped the guest or cut off its clients. */
function gapsAt(world: World, vmid: string, { atMs, what, about }: StoryStep): readonly Downtime[] {
  const isCut = CUTS.has(what.kind);
  if (!isCut && !(GUEST_STOPPING_STEPS.has(what.kind) && about.includes(vmid))) return [];
  const all = downtimes(answeredSpans(world, vmid));
  if (isCut) return all.filter(({ sinceMs }) => atMs <= sinceMs && sinceMs < atMs + STEP_MS);
  return all.filter(
    ({ sinceMs, untilAtMs = Number.POSITIVE_INFINITY }) => sinceMs <= atMs && atMs < untilAtMs,
  );
}

/**
 * A guest's most recent outage, which may be over. Undefined if it has had none since it first answered its clients.
 */
export function lastOutage(world: World, vmid: string): Outage | undefined {
  const gap = downtimes(answeredSpans(world, vmid)).at(-1);
  return gap && outageOf(world, vmid, gap);
}

/** The outages a fault led to, in the order in which they began. */
export function outagesOf(world: World, { faults, steps }: Story): readonly Outage[] {
  const allSteps = [...faults, ...steps];
  return Object.keys(world.guests.answering)
    .flatMap((vmid) => {
      const gaps = new Map(
        allSteps.flatMap((step) => gapsAt(world, vmid, step)).map((gap) => [gap.sinceMs, gap]),
      );
      return [...gaps.values()].map((gap) => outageOf(world, vmid, gap));
    })
    .sort((a, b) => a.sinceMs - b.sinceMs);
}
