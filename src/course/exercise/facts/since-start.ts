/** Queries on events, outages and data loss since the learner took over. */

import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { guestConfig, locateGuest } from '#simulator/guests/config.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import type { EventType, SimEvent } from '#simulator/kernel/types.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import type { World } from '../exercise.ts';

/** The virtual time at which the setup ended and the learner took over. */
export const takeoverMs = (world: World): number => world.firstRunAtMs ?? 0;

export function eventsSinceStart({ events, firstRunSeq = 0 }: World): readonly SimEvent[] {
  return events.slice(events.findLastIndex(({ seq }) => seq < firstRunSeq) + 1);
}

export function hasHappened(world: World, type: EventType, host: string): boolean {
  return eventsSinceStart(world).some((event) => event.type === type && event.host === host);
}

/** The hosts that run Proxmox VE. */
export function nodesOf(world: World): readonly string[] {
  return Object.values(world.hardware.hosts).flatMap(({ name, role }) => (role === 'pve' ? [name] : []));
}

/** The outages that had not ended when the learner took over. An ongoing outage is counted up to now. */
export function outagesOf(world: World, vmid: string) {
  return downtimes(answeredSpans(world, vmid))
    .map(({ sinceMs, untilAtMs = world.kernel.nowMs }) => ({ sinceMs, untilAtMs }))
    .filter(({ untilAtMs }) => untilAtMs >= takeoverMs(world));
}

export function lossesOf(world: World, vmid: string) {
  return (world.guests.lostData[vmid] ?? []).filter(({ foundAtMs }) => foundAtMs >= takeoverMs(world));
}

/** Whether the guest's disk is on Ceph, or on a NAS and not on ZFS, or the cluster has no ZFS pool at all. */
export function isIndependentOfZfs(world: World, vmid: string): boolean {
  if (Object.values(world.zfs).every(({ pools }) => Object.keys(pools).length === 0)) return true;
  const guest = locateGuest(world, vmid);
  if (!guest) return false;
  const values = Object.values(guestConfig(world, guest.host, guest.type, vmid, guest.node) ?? {}).map(
    String,
  );
  const types = storagesOf(world, guest.host)
    .filter(({ id }) => values.some((value) => value.startsWith(`${id}:`) && !value.includes('media=cdrom')))
    .map(({ type }) => type);
  return types.includes('rbd') || (types.includes('nfs') && !types.includes('zfspool'));
}

/**
 * Whether a guest that was in service before the takeover has booted from an empty disk and not returned to its
 * original one.
 */
export function hasBlankDisk(world: World, vmid: string): boolean {
  const losses = lossesOf(world, vmid);
  const blank = losses.findLast(({ isEverything }) => isEverything);
  if (!blank || !world.guests.answering[vmid]?.some(({ sinceMs }) => sinceMs <= takeoverMs(world)))
    return false;
  // Going back to the original disk loses everything that was written to the empty one.
  return !losses.some(({ foundAtMs, fromMs }) => foundAtMs > blank.foundAtMs && fromMs <= blank.foundAtMs);
}

/** Whether the learner created the guest, in which case an empty disk is not a data loss. */
export function isNewGuest(world: World, vmid: string): boolean {
  return eventsSinceStart(world).some(
    ({ data }) =>
      'upid' in data && ['qmcreate', 'vzcreate'].some((type) => data.upid.includes(`:${type}:${vmid}:`)),
  );
}
