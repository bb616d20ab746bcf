/** Classifies the data loss of the live demo's power cut, so that the demo can show the matching explanation. */
import type { PowerCut } from '../exercise/facts/power-cut.ts';

/** A replica up to this age counts as fresh: a minute is the shortest interval that a job can have. */
const FRESH_MS = 60_000;

/** `off`: there is no replication. `overdue`: the loss exceeds the schedule's worst case, so a run failed or was skipped. */
export function lossKind({
  lostMs,
  worstLossMs,
}: PowerCut): 'none' | 'fresh' | 'off' | 'interval' | 'overdue' {
  if (lostMs === 0) return 'none';
  if (lostMs < FRESH_MS) return 'fresh';
  if (worstLossMs === undefined) return 'off';
  return lostMs > worstLossMs + FRESH_MS ? 'overdue' : 'interval';
}
