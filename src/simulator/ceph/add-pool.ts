import type { CephCluster, Pool, PoolSettings } from './types.ts';

/** Adds an empty pool to the OSD map. */
export function addPool(cluster: CephCluster, pool: PoolSettings & Pick<Pool, 'name'>): void {
  cluster.epoch += 1;
  const id = Math.max(0, ...cluster.pools.map((other) => other.id)) + 1;
  const empty = { objects: 0, storedBytes: 0, writtenObjectsPerSecond: 0 };
  cluster.pools = [...cluster.pools, { ...pool, ...empty, id, epoch: cluster.epoch }];
}
