/** Computes the progress of background work in virtual time. */
import type { Progress } from './types.ts';

/** Bytes done at `nowMs`, capped at the total. */
export function doneBytesAt(
  { atMs, doneBytes, totalBytes, bytesPerSecond }: Progress,
  nowMs: number,
): number {
  const since = Math.max(0, nowMs - atMs);
  return Math.min(totalBytes, Math.floor(doneBytes + (since * bytesPerSecond) / 1000));
}

/** Milliseconds until completion; undefined while the speed is 0. */
export function leftMs(progress: Progress, nowMs: number): number | undefined {
  const left = progress.totalBytes - doneBytesAt(progress, nowMs);
  if (left === 0) return 0;
  return progress.bytesPerSecond === 0 ? undefined : Math.ceil((left * 1000) / progress.bytesPerSecond);
}

/** Returns the progress continued from `nowMs` at a new speed. */
export function withSpeed(progress: Progress, nowMs: number, bytesPerSecond: number): Progress {
  return { ...progress, atMs: nowMs, doneBytes: doneBytesAt(progress, nowMs), bytesPerSecond };
}
