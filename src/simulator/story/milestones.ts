/** The events at which "skip to next event" stops: the steps of a story that change what an admin sees. */
import type { World } from '../cluster.ts';
import { isAnswering } from '../guests/heartbeat.ts';
import type { SimEvent } from '../kernel/types.ts';
import { isEventOfType, stepOfEvent } from './event-steps.ts';
import type { StepKind } from './step.ts';

/** Intermediate steps, each followed by one that shows the result. */
const INTERMEDIATE: ReadonlySet<StepKind> = new Set([
  'token-lost',
  'left-out',
  'left',
  'node-unknown',
  'lock-free',
  'lock-regained',
  'watchdog-expired',
  'guest-starts',
  'unit-back',
] satisfies StepKind[]);

type MilestoneWorld = Pick<World, 'events' | 'os' | 'guests'>;

/** Whether this replication run is the job's first, or changes its result between success and failure. */
function changesReplication(
  { seq, data }: SimEvent<'replication.ended'>,
  { events }: MilestoneWorld,
): boolean {
  const last = events.findLast(
    (other) => other.seq < seq && isEventOfType(other, 'replication.ended') && other.data.job === data.job,
  );
  return (
    !isEventOfType(last, 'replication.ended') ||
    (last.data.error === undefined) !== (data.error === undefined)
  );
}

/** Whether all hosts and guests are up. In that case, even a routine replication is a milestone. */
function isEverythingUp({ guests, os }: MilestoneWorld): boolean {
  return (
    Object.values(os).every(({ boot }) => boot === 'up') &&
    Object.keys(guests.answering).every((vmid) => isAnswering(guests, vmid))
  );
}

/** Whether "skip to next event" stops at this event. `world` is the World right after the event. */
export function isMilestone(event: SimEvent, world: MilestoneWorld): boolean {
  // These events are milestones even without a story step: Ceph's state, replication results and finished ZFS scans.
  if (event.type === 'ceph.health' || event.type === 'ceph.io' || event.type === 'zfs.scan-finished')
    return true;
  if (isEventOfType(event, 'replication.ended'))
    return isEverythingUp(world) || changesReplication(event, world);
  const { events, os } = world;
  const causeOf = ({ cause }: SimEvent) =>
    cause === undefined ? undefined : events[cause - (events[0]?.seq ?? 0)];
  // The links of a node without power time out one by one; the new membership is the result.
  if (event.type === 'quorum.link-down' && causeOf(event)?.type === 'hardware.power-off') return false;
  const step = stepOfEvent(event, {
    nameOf: String,
    causeOf,
    isUp: (host = '') => os[host]?.boot === 'up',
  });
  return step !== undefined && !INTERMEDIATE.has(step.what.kind);
}
