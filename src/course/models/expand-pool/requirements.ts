/**
 * Works out what the reader of "Expand a ZFS pool" must verify because the pasted output does not show it, such as the
 * usage or a feature flag. A move is one `zpool` operation, and an `Attempt` is a move with the pool before it and its
 * result. `PoolFacts` marks each value of the pool as `given`, `derived` or `assumed`.
 */
import { vdevName } from '#simulator/zfs/planner/format.ts';
import type { Feature, PoolFacts } from '../pool-setup/pool-facts.ts';
import { isEssential } from '../pool-setup/purpose.ts';
import { reportedBytes, usageLimit } from './capacity.ts';
import type { Attempt } from './game.ts';
import { type OwnPool, startOf } from './own-pool.ts';
import type { Effect } from './result.ts';

export interface UsageLimit {
  /** The highest USED in `zfs list`. */
  readonly bytes: number;
  /** Its share of the pool before the first move, rounded down. */
  readonly percent: number;
}

const effectOf = ({ result }: Attempt): Effect | undefined => (result.ok ? result.effect : undefined);

/** Whether the move copies a vdev's blocks to the other vdevs. */
export const isEvacuation = (attempt: Attempt): boolean =>
  effectOf(attempt) === 'remove' || effectOf(attempt) === 'remove-special';

export const hasUncheckedUsage = ({ facts }: Pick<OwnPool, 'facts'>): boolean =>
  (facts?.usage ?? 'given') !== 'given';

/** The highest usage at which ZFS accepts these moves. Undefined if they work even when the pool is full. */
export function usageLimitOf(setup: OwnPool, attempts: readonly Attempt[]): UsageLimit | undefined {
  const limits = attempts.flatMap((attempt) => {
    const { before, move } = attempt;
    const vdev = before.vdevs.find((one) => 'target' in move && vdevName(one) === move.target);
    return vdev && effectOf(attempt) === 'remove' ? usageLimit(before.vdevs, vdev) : [];
  });
  const [bytes, whole] = [Math.min(...limits), reportedBytes(startOf(setup).pool.vdevs)];
  return bytes < whole ? { bytes, percent: Math.floor((100 * bytes) / whole) } : undefined;
}

/** How full a pool with a known usage is after a move that takes space away, in per cent. */
export function usageAfter(setup: OwnPool, { result }: Attempt): number | undefined {
  if (!result.ok || result.effect !== 'remove' || setup.facts?.usage !== 'given') return undefined;
  return Math.round((100 * startOf(setup).usedBytes) / reportedBytes(result.pool.vdevs));
}

/** The feature flag without which ZFS refuses the move. */
export function featureOf(attempt: Attempt): Feature | undefined {
  const { move } = attempt;
  if (isEvacuation(attempt)) return 'device_removal';
  if (effectOf(attempt) === 'expand') return 'raidz_expansion';
  return move.verb === 'add' && move.purpose === 'special' ? 'allocation_classes' : undefined;
}

/** Whether the move adds a vdev that only `device_removal` can take out again. */
export const addsEssentialVdev = ({ move, result }: Attempt): boolean =>
  result.ok && move.verb === 'add' && isEssential(move);

/** Names the value that caused ZFS to refuse the move, if the tool has only assumed that value. */
export function assumptionOfRefusal({ result }: Attempt, facts?: PoolFacts): 'ashift' | 'sizes' | undefined {
  if (result.ok) return undefined;
  const key = result.rule === 'ashift-differs' ? 'ashift' : result.rule === 'no-space' ? 'sizes' : undefined;
  return key && facts?.[key] === 'assumed' ? key : undefined;
}

/** The message with which `zpool` refuses the move. Undefined if an assumed value decides whether or how it does. */
export function certainRefusal(attempt: Attempt, facts?: PoolFacts): string | undefined {
  const { result } = attempt;
  if (result.ok || assumptionOfRefusal(attempt, facts)) return undefined;
  // ZFS checks the space before the layout, so the usage decides which of the two it reports.
  const isLayout = result.rule === 'raidz-present' || result.rule === 'ashift-differs';
  return isLayout && hasUncheckedUsage({ facts }) ? undefined : result.message;
}
