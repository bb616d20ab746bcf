/** What becomes of a designed pool and its vdevs when some of its disks fail at the same time. */
import { toleratedFailures } from '#simulator/zfs/vdev/survival.ts';
import type { Design, DesignVdev } from '../pool-setup/design.ts';
import { isEssential } from '../pool-setup/purpose.ts';

export type FailureState = 'healthy' | 'degraded' | 'lost';

/** `failed` holds the slots of the failed disks. */
export function vdevState({ layout, disks }: DesignVdev, failed: readonly number[]): FailureState {
  const count = disks.filter((slot) => failed.includes(slot)).length;
  if (count === 0) return 'healthy';
  return count > toleratedFailures(layout, disks.length) ? 'lost' : 'degraded';
}

/** The state of the pool's data, which does not depend on a log, a cache or a spare. */
export function poolState({ vdevs }: Pick<Design, 'vdevs'>, failed: readonly number[]): FailureState {
  const states = vdevs.filter(isEssential).map((vdev) => vdevState(vdev, failed));
  return (['lost', 'degraded'] as const).find((state) => states.includes(state)) ?? 'healthy';
}
