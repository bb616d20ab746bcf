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
  // Nothing that is unknown can be worse than losing everything.
  if (loss === text('loss.onlyCopy')) return loss;
  if (isUncertain) return loss ? text('verdict.orMore', { loss }) : text('cannotTell');
  return loss ?? text(stopped.length > 0 ? 'loss.ifRepaired' : 'noLoss');
}

/** Rows about assumed hardware are left out. */
export function worstCaseTexts(
  text: ClusterTexts,
  inventory: Inventory,
  rows: readonly Row[],
): { readonly downtime: string; readonly loss: string } {
  const affected = rows
    .filter(({ failure }) => !failure.isAssumed)
    .flatMap((row) => affectedGuestsOf(inventory, row));
  if (affected.every(({ outcome }) => outcome.kind === 'unknown'))
    return { downtime: text('cannotTell'), loss: text('cannotTell') };
  const isUncertain =
    rows.some(({ failure, unseen }) => failure.isAssumed || unseen.length > 0) ||
    affected.some(({ outcome }) => outcome.kind === 'unknown');
  const restarted = affected.filter(({ outcome }) => outcome.kind === 'back');
  const [worst, failover] = [downtimeText(text, affected, isUncertain), downtimeText(text, restarted, false)];
  return {
    downtime:
      restarted.length > 0 && worst !== failover ? text('verdict.withFailover', { worst, failover }) : worst,
    loss: worstLoss(text, affected, isUncertain),
  };
}
