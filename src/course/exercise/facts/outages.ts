/** Downtime and data loss of a guest, as seen by its clients. */
import type { ShellWorld } from '#shell/types.ts';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';

type World = Readonly<ShellWorld>;

/** The length of the guest's latest outage in milliseconds; 0 if it is ongoing or there was none. */
export function outageMs(world: World, vmid: string): number {
  const { sinceMs = 0, untilAtMs = sinceMs } = downtimes(answeredSpans(world, vmid)).at(-1) ?? {};
  return untilAtMs - sinceMs;
}

/** The span of writes, in milliseconds, that the guest lost when it last started from a replica. */
export function lostDataMs(world: World, vmid: string): number {
  const { fromMs = 0, untilMs = 0 } = world.guests.lostData[vmid]?.at(-1) ?? {};
  return untilMs - fromMs;
}

/** Mean length of the outages of a guest that are over, in milliseconds; 0 before the first. */
export function meanOutageMs(world: World, vmid: string): number {
  const lengths = pastOutages(world, vmid);
  return lengths.reduce((sum, length) => sum + length, 0) / Math.max(1, lengths.length);
}

/** The lengths of a guest's outages that are over, in milliseconds, oldest first. */
export function pastOutages(world: World, vmid: string): readonly number[] {
  return downtimes(answeredSpans(world, vmid)).flatMap(({ sinceMs, untilAtMs }) =>
    untilAtMs === undefined ? [] : [untilAtMs - sinceMs],
  );
}
