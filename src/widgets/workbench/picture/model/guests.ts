/** Builds the view models of the guests and replicas that the cluster picture shows inside a node. */

import type { DrawnCopy, DrawnGuest, HostUnit } from '#course/models/faults/parts.ts';
import { isBroken } from '#course/models/faults/replication-state.ts';
import { durationText } from '#i18n/duration.ts';
import type { ManagerStatus } from '#simulator/ha/types.ts';
import type { Outage } from '#simulator/story/outages.ts';
import { isPlanned } from '#simulator/story/planned-outage.ts';
import type { GuestItem, Tone } from '../view.ts';
import { type Context, isPowered, itemOf } from './context.ts';

export interface GuestContext extends Context {
  readonly ha: ManagerStatus | undefined;
  /** The latest outage of each guest that has had one. */
  readonly outages: readonly Outage[];
}

const SHOP = 'VM 100';
const SHUTTERS = { stopped: 0, booting: 0.5, up: 1 } as const;

function haState({ ha }: GuestContext, vmid: string): string | undefined {
  return (ha?.service_status[`vm:${vmid}`] ?? ha?.service_status[`ct:${vmid}`])?.state;
}

function guestState(context: GuestContext, { host = '', name: vmid }: DrawnGuest): readonly [Tone, string] {
  const { world, text, outages } = context;
  const process = world.guests.running[host]?.[vmid];
  const outage = outages.find((one) => one.vmid === vmid);
  const obstacle = outage?.obstacle?.kind;
  const migration = world.migrations[host]?.[vmid];
  if (migration && migration.result === undefined && isPowered(context, host))
    return ['degraded', text('guest.migrating', { target: migration.target })];
  if (!process) {
    const isStopped = !outage || !obstacle || obstacle === 'not-started' || obstacle === 'stopped-on-request';
    if (!isStopped && !isPlanned(world, outage)) return ['failed', text('guest.down')];
    const isRestarting = obstacle === 'order' || obstacle === 'recovery';
    return isRestarting ? ['degraded', text('guest.restarting')] : ['unknown', text('guest.stopped')];
  }
  if (process.isPaused) return ['blocked', text('guest.paused')];
  if (process.outOfSpace)
    return ['blocked', text(process.outOfSpace === 'io-error' ? 'guest.ioError' : 'guest.noSpace')];
  if (process.isHanging) return ['blocked', text('guest.hanging')];
  if (process.phase === 'shutting-down') return ['degraded', text('guest.stopping')];
  if (process.phase !== 'up') return ['degraded', text('guest.booting')];
  return obstacle === 'unreached'
    ? ['failed', text('guest.unreachable')]
    : ['healthy', text('guest.running')];
}

function guestItem(context: GuestContext, guest: DrawnGuest): GuestItem {
  const state = haState(context, guest.name);
  return {
    ...itemOf(context, guest, ...guestState(context, guest)),
    vmid: guest.name,
    isReplica: false,
    isShop: guest.label === SHOP,
    open: SHUTTERS[guest.state],
    ...(state === undefined ? {} : { ha: state === 'started' || context.conceal ? 'HA' : `HA ${state}` }),
  };
}

/** Formats a replica's age in a single unit (s, min or h), to keep its label short. */
function ageText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return durationText(seconds, [seconds < 120 ? 's' : seconds < 2 * 3600 ? 'min' : 'h']);
}

function replicaStatus({ text, conceal }: Context, { state, ageMs, isLeft }: DrawnCopy): string {
  if (isLeft) return text('replica.stale');
  const isMissing =
    isBroken(state) || state === 'fresh' || state === 'due' || (conceal && state === 'disabled');
  if (ageMs === undefined) return text(isMissing ? 'replica.none' : `replica.${state}`);
  const status = text(`replica.${conceal ? 'fresh' : state}`);
  // Beside a transfer, an age would read as its duration.
  return conceal || state === 'running' ? status : `${status}, ${ageText(ageMs)}`;
}

function replicaItem(context: Context, copy: DrawnCopy): GuestItem {
  return {
    key: `replica ${copy.to} ${copy.guest}`,
    vmid: copy.guest.replace(/\D/g, ''),
    label: copy.guest,
    name: `${copy.to}, ${copy.guest}`,
    status: replicaStatus(context, copy),
    // The replica of a node that is down is what saves the guest, so it is not marked as a fault.
    tone: isBroken(copy.state) && copy.state !== 'frozen' ? 'degraded' : 'unknown',
    isReplica: true,
    isShop: false,
    open: 0,
  };
}

/** Lists a node's guests and replicas, sorted by VMID so that a guest and its replica are on the same row. */
export function guestItems(context: GuestContext, { guests, copies }: HostUnit): readonly GuestItem[] {
  const replicas = copies.filter((copy) => !guests.some(({ label }) => label === copy.guest));
  return [
    ...guests.map((guest) => guestItem(context, guest)),
    ...replicas.map((copy) => replicaItem(context, copy)),
  ].sort((a, b) => Number(a.vmid) - Number(b.vmid));
}
