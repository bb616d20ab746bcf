/** Snapshots that a dataset and its copy on the same host have in common. */
import { poolByName, poolNameOf } from '../../../simulator/zfs/pool-state.ts';
import type { World } from '../exercise.ts';
import { snapshotBytes } from './pools.ts';

/** Oldest first. */
export function snapshotsOf(world: World, host: string, dataset: string) {
  return poolByName(world, host, poolNameOf(dataset))?.content.datasets[dataset]?.snapshots ?? [];
}

/** How much more the largest later snapshot holds than the oldest one that the copy has too; 0 if it has none. */
export function bytesSinceFirstSend(world: World, host: string, dataset: string, copy: string): number {
  const sent = new Set(snapshotsOf(world, host, copy).map(({ guid }) => guid));
  const first = snapshotsOf(world, host, dataset).findIndex(({ guid }) => sent.has(guid));
  if (first < 0) return 0;
  const [base = 0, ...later] = snapshotBytes(world, host, dataset).slice(first);
  return Math.max(base, ...later) - base;
}
