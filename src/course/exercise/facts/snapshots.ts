/** Snapshots that a dataset and its copy on the same host have in common. */
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import type { World } from '../exercise.ts';
import { snapshotBytes } from './pools.ts';

/** Returns a dataset's snapshots, oldest first. */
export function snapshotsOf(world: World, host: string, dataset: string) {
  return poolByName(world, host, poolNameOf(dataset))?.content.datasets[dataset]?.snapshots ?? [];
}

/**
 * Returns how much a dataset has grown since it was first sent to `copy`: the size of its largest later snapshot
 * minus that of the oldest shared one. 0 if they share no snapshot.
 */
export function bytesSinceFirstSend(world: World, host: string, dataset: string, copy: string): number {
  const sent = new Set(snapshotsOf(world, host, copy).map(({ guid }) => guid));
  const first = snapshotsOf(world, host, dataset).findIndex(({ guid }) => sent.has(guid));
  if (first < 0) return 0;
  const [base = 0, ...later] = snapshotBytes(world, host, dataset).slice(first);
  return Math.max(base, ...later) - base;
}
