/**
 * Tracks a guest's availability as seen by a client that writes one numbered record per second. Only the spans in
 * which the guest answered are stored, so uneventful time costs nothing.
 */
import type { GuestsState, UptimePeriod, Vmid } from './types.ts';

/**
 * Records that a guest starts answering on `host`. If it runs on two hosts at once, its client switches to the newer
 * instance.
 */
export function openSpan(guests: GuestsState, vmid: Vmid, host: string, nowMs: number): void {
  closeSpan(guests, vmid, nowMs);
  const spans = guests.answering[vmid] ?? [];
  guests.answering[vmid] = [...spans, { host, sinceMs: nowMs }];
}

/** Records that a guest stops answering. Does nothing if no span is open. */
export function closeSpan(guests: GuestsState, vmid: Vmid, nowMs: number): void {
  const last = guests.answering[vmid]?.at(-1);
  if (last !== undefined && last.untilAtMs === undefined) last.untilAtMs = Math.max(last.sinceMs, nowMs);
}

/**
 * Records that the guest's instance on `host` stops answering. If it also runs on another host, its client switches
 * to that instance.
 */
export function leaveSpan(guests: GuestsState, vmid: Vmid, host: string, nowMs: number): void {
  if (guests.answering[vmid]?.at(-1)?.host !== host) return;
  closeSpan(guests, vmid, nowMs);
  const other = Object.entries(guests.running).find(
    ([node, { [vmid]: copy }]) => node !== host && copy?.phase === 'up' && !copy.isHanging,
  );
  if (other !== undefined) openSpan(guests, vmid, other[0], nowMs);
}

/** Whether a guest is answering its clients now. */
export function isAnswering(guests: GuestsState, vmid: Vmid): boolean {
  const last = guests.answering[vmid]?.at(-1);
  return last !== undefined && last.untilAtMs === undefined;
}

/** A span in which a guest did not answer though it had before. */
export interface Downtime {
  readonly sinceMs: number;
  /** The time at which the downtime ended; absent while it lasts. */
  readonly untilAtMs?: number;
}

/** The gaps between the spans, including a downtime that has not ended yet. */
export function downtimes(spans: readonly UptimePeriod[]): Downtime[] {
  return spans.flatMap(({ untilAtMs }, at): Downtime[] => {
    if (untilAtMs === undefined) return [];
    const next = spans[at + 1]?.sinceMs;
    if (next === untilAtMs) return [];
    return [next === undefined ? { sinceMs: untilAtMs } : { sinceMs: untilAtMs, untilAtMs: next }];
  });
}

const RECORD_EVERY_MS = 1000;

/** The number of records that the client could not write during a downtime: one for each second that began in it. */
export function lostRecords({ sinceMs, untilAtMs }: Downtime, nowMs: number): number {
  const endMs = untilAtMs ?? nowMs;
  return Math.max(0, Math.ceil(endMs / RECORD_EVERY_MS) - Math.ceil(sinceMs / RECORD_EVERY_MS));
}
