/** The timing of a volume transfer through `zfs send | ssh | zfs recv`, and the progress output of `zfs send -v`. */
import type { OsWorld } from '../os/types.ts';
import { clockText, wallTime } from '../os/wall-clock.ts';
import { nicebytes } from '../zfs/texts/nicenum.ts';

/** The time it takes to set up the pipeline. */
const PIPELINE_MS = 400;
const SECOND_MS = 1000;

/** A transfer in progress. */
export interface StreamTransfer {
  readonly startedAtMs: number;
  readonly bytes: number;
  readonly bytesPerSecond: number;
}

/** The transfer's next step and its delay: `progress` every second, and `arrive` on completion. */
export function nextTick(
  { startedAtMs, bytes, bytesPerSecond }: StreamTransfer,
  nowMs: number,
): { readonly step: 'progress' | 'arrive'; readonly ms: number } {
  const lastsMs = PIPELINE_MS + Math.ceil((bytes / bytesPerSecond) * SECOND_MS);
  const leftMs = Math.max(0, startedAtMs + lastsMs - nowMs);
  return leftMs > SECOND_MS ? { step: 'progress', ms: SECOND_MS } : { step: 'arrive', ms: leftMs };
}

/** The number of bytes sent by `nowMs`. */
export function sentBytes({ startedAtMs, bytes, bytesPerSecond }: StreamTransfer, nowMs: number): number {
  const sentMs = Math.max(0, nowMs - startedAtMs - PIPELINE_MS);
  return Math.min(bytes, Math.floor((sentMs / SECOND_MS) * bytesPerSecond));
}

/** A progress line of `zfs send -v`, with the time, the bytes sent and the snapshot. */
export function sendProgressLine(
  world: OsWorld,
  host: string,
  snapshot: string,
  transfer: StreamTransfer,
): string {
  const { nowMs } = world.kernel;
  return `${clockText(wallTime(world, host, nowMs))}   ${nicebytes(sentBytes(transfer, nowMs)).padStart(5)}   ${snapshot}`;
}
