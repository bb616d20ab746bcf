/** Tells a guest's planned downtime, such as a shutdown, reboot or migration, from a failure. */
import type { World } from '../cluster.ts';
import type { SimEvent } from '../kernel/types.ts';
import { tasksOf } from '../tasks/tasks.ts';
import { isEventOfType } from './event-steps.ts';
import type { Obstacle, Outage } from './outages.ts';

/** A live migration reports its pause only afterwards. */
const REPORT_DELAY_MS = 1000;
/** The events with which a shutdown, a pause and a reset begin. */
const REQUESTS: readonly string[] = ['guests.shutting-down', 'guests.paused', 'guests.started'];
/** The obstacles that turn a planned outage into a failure. */
const FAILURES: readonly (Obstacle['kind'] | undefined)[] = [
  'error',
  'status-unreadable',
  'io-error',
  'no-space',
  'disk-silent',
  'unreached',
];

function isRequested(world: World, vmid: string, event: SimEvent): boolean {
  if (!isEventOfType(event, 'guests.ended')) return REQUESTS.includes(event.type);
  if (event.data.reason !== 'stop') return event.data.reason !== 'host-lost';
  // A crash ends the process as `qm stop` does, but without a task.
  const atS = Math.floor((world.kernel.startEpochMs + event.atMs) / 1000);
  return tasksOf(world, event.host ?? '').some(
    ({ id, type, startedAtS, endedAtS = atS }) =>
      id === vmid && !type.endsWith('start') && startedAtS <= atS && atS <= endedAtS,
  );
}

/** Whether the guest stopped on request, and neither it nor its node has failed during the outage. */
export function isPlanned(world: World, { vmid, sinceMs, untilAtMs, obstacle, lost }: Outage): boolean {
  if (lost || FAILURES.includes(obstacle?.kind)) return false;
  const endMs = untilAtMs ?? world.kernel.nowMs;
  const events = world.events.filter(({ atMs }) => sinceMs <= atMs && atMs <= endMs);
  const own = events.filter(
    ({ type, data }) => type.startsWith('guests.') && 'vmid' in data && data.vmid === vmid,
  );
  const first = own.find(({ type }) => type !== 'guests.booted');
  if (!first || first.atMs > sinceMs + REPORT_DELAY_MS || !isRequested(world, vmid, first)) return false;
  const hosts = new Set(own.map(({ host }) => host));
  return !events.some(
    (event) =>
      isEventOfType(event, 'hardware.power-off') && event.data.reason !== 'shutdown' && hosts.has(event.host),
  );
}
