/**
 * Chooses the problem that `zpool status` reports: the first rule that applies (`check_status()` in libzfs_status.c).
 */
import { compatibleFeatures, featuresOf, isEnabled } from '../features.ts';
import { isRebuilding } from '../scan.ts';
import type { OpenZfsVersion, Pool } from '../types.ts';
import { leafViews, type PoolTree, type VdevView } from './pool-tree.ts';

export type StatusReason =
  | 'resilvering'
  | 'suspended'
  | 'faulted-no-replicas'
  | 'missing-no-replicas'
  | 'bad-label-no-replicas'
  | 'corrupt-pool'
  | 'data-errors'
  | 'faulted'
  | 'missing'
  | 'bad-label'
  | 'device-errors'
  | 'offline'
  | 'removed'
  | 'non-native-sectors'
  | 'other-host'
  | 'features-disabled';

interface PoolFacts {
  readonly pool: Pick<Pool, 'scan' | 'rebuilds' | 'isSuspended' | 'features' | 'properties'>;
  readonly version: OpenZfsVersion;
  readonly dataErrors: number;
  /** The pool is not imported yet, so only its labels are known. */
  readonly isImport?: boolean;
  /** Another host used the pool last and did not export it. */
  readonly isForeign?: boolean;
}

type Test = (view: VdevView) => boolean;

const isFaulted: Test = ({ health }) => health.state === 'faulted';
const cannotOpen: Test = ({ health }) => health.state === 'unavail';
/**
 * Matches a device that has disappeared. One that was already absent at import cannot be identified, so it counts as
 * a bad label instead.
 */
const isMissing: Test = ({ vdev, health }) =>
  health.state === 'unavail' &&
  health.cause === 'open-failed' &&
  vdev.type === 'leaf' &&
  vdev.isNotPresent !== true;
const hasErrors: Test = ({ health, errors }) =>
  health.state === 'degraded' || errors.read + errors.write + errors.checksum > 0;
const isOffline: Test = ({ health }) => health.state === 'offline';
const isRemoved: Test = ({ health }) => health.state === 'removed';
const hasSmallSectors: Test = ({ sectors }) => sectors !== undefined;

/** The reason why a pool is unavailable. */
function unavailable(has: (test: Test) => boolean, { health }: PoolTree): StatusReason | undefined {
  if (has(isFaulted)) return 'faulted-no-replicas';
  if (has(isMissing)) return 'missing-no-replicas';
  if (has(cannotOpen)) return 'bad-label-no-replicas';
  return health.cause === 'corrupt-data' ? 'corrupt-pool' : undefined;
}

/** Whether a feature allowed by `compatibility` is disabled. Features that `zpool upgrade` skips do not count. */
function lacksFeatures({ pool, version }: PoolFacts): boolean {
  const wanted = compatibleFeatures(version, pool.properties.compatibility ?? 'off');
  return featuresOf(version).some(
    ({ name, isNotUpgraded }) =>
      isNotUpgraded !== true && wanted.has(name) && !isEnabled(pool.features, name),
  );
}

/** Returns the pool's most important problem; undefined if it is healthy. */
export function statusReason(tree: PoolTree, facts: PoolFacts): StatusReason | undefined {
  const { scan, isSuspended } = facts.pool;
  const tops = Object.values(tree.vdevs).flat();
  const has = (test: Test, withReplacing = false) =>
    tops.some((top) => leafViews(top, withReplacing).some(test)) ||
    // No cause is reported for a cache device that cannot be opened, so it never counts as missing.
    (test !== isMissing && tree.caches.some(test));
  if ((scan?.function === 'resilver' && scan.state === 'running') || isRebuilding(facts.pool))
    return 'resilvering';
  if (facts.isForeign === true) return 'other-host';
  if (isSuspended) return 'suspended';
  if (tree.health.state === 'unavail') {
    const reason = unavailable(has, tree);
    if (reason) return reason;
  }
  if (facts.dataErrors > 0) return 'data-errors';
  if (has(isFaulted)) return 'faulted';
  if (has(isMissing)) return 'missing';
  if (has(cannotOpen)) return 'bad-label';
  if (facts.isImport !== true && has(hasErrors)) return 'device-errors';
  if (has(isOffline)) return 'offline';
  if (has(isRemoved)) return 'removed';
  if (has(hasSmallSectors, true)) return 'non-native-sectors';
  return lacksFeatures(facts) ? 'features-disabled' : undefined;
}
