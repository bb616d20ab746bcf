/** Time and percentage helpers for the progress lines of `zpool status`. */
import { clockSeconds } from './durations.ts';

/** The current simulation time, and a formatter from simulation time to wall-clock text. */
export interface Clock {
  readonly nowMs: number;
  readonly text: (atMs: number) => string;
}

/** Formats progress as a percentage, such as `33.28%`. */
export function percent(done: number, total: number): string {
  return `${((100 * done) / total).toFixed(2)}%`;
}

/** Whole seconds since `startedAtMs`, at least 1. */
export function elapsedSeconds(startedAtMs: number, { nowMs }: Clock): number {
  return Math.max(1, clockSeconds(startedAtMs, nowMs));
}
