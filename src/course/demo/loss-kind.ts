/** Tells why the demo's power cut lost as much data as it did. */
import type { PowerCut } from '../exercise/facts/power-cut.ts';

/** A replica up to this age counts as fresh: a minute is the shortest interval that a job can have. */
const FRESH_MS = 60_000;

/**
 * Classifies the measured loss. It is `overdue` if a run must have failed or been skipped, that is, beyond the
 * schedule's worst case and the time for a transfer.
 */
export function lossKind({
  lostMs,
  worstLossMs,
}: PowerCut): 'none' | 'fresh' | 'off' | 'interval' | 'overdue' {
  if (lostMs === 0) return 'none';
  if (lostMs < FRESH_MS) return 'fresh';
  if (worstLossMs === undefined) return 'off';
  return lostMs > worstLossMs + FRESH_MS ? 'overdue' : 'interval';
}
