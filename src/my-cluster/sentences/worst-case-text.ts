/** States the worst downtime and data loss in the failure table, for the verdict. */
import type { Inventory } from '../inventory.ts';
import type { Row } from '../report/types.ts';
import {
  type AffectedGuest,
  affectedGuestsOf,
  downtimeText,
  guestLossText,
  isSavedByReplica,
} from './outcome-text.ts';
import type { ClusterTexts } from './texts.ts';

function worstLoss(text: ClusterTexts, affected: readonly AffectedGuest[], isUncertain: boolean): string {
  const stopped = affected.flatMap(({ outcome }) =>
    outcome.kind === 'down' && outcome.reason !== 'unreachable' ? outcome : [],
  );
  const needsReplica = affected.some(isSavedByReplica) && !stopped.some(({ isOnlyCopy }) => isOnlyCopy);
  const loss = needsReplica ? text('sinceLastSync') : guestLossText(text, affected);
  if (isUncertain) return loss ? text('loss.partly', { loss }) : text('cannotTell');
  return loss ?? text(stopped.length > 0 ? 'loss.ifRepaired' : 'noLoss');
}

/** Undefined if the table has no certain outcome for any guest. Rows about assumed hardware are left out. */
export function worstCaseText(
  text: ClusterTexts,
  inventory: Inventory,
  rows: readonly Row[],
): string | undefined {
  const affected = rows
    .filter(({ failure }) => !failure.isAssumed)
    .flatMap((row) => affectedGuestsOf(inventory, row));
  if (affected.every(({ outcome }) => outcome.kind === 'unknown')) return undefined;
  const isUncertain =
    rows.some(({ failure, unseen }) => failure.isAssumed || unseen.length > 0) ||
    affected.some(({ outcome }) => outcome.kind === 'unknown');
  const restarted = affected.filter(({ outcome }) => outcome.kind === 'back');
  const [worst, failover] = [downtimeText(text, affected, isUncertain), downtimeText(text, restarted, false)];
  return text('verdict.worstCase', {
    downtime:
      restarted.length > 0 && worst !== failover ? text('verdict.withFailover', { worst, failover }) : worst,
    loss: worstLoss(text, affected, isUncertain),
  });
}
