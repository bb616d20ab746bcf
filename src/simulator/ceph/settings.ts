/** Administrative changes to the flags, pools and file systems of a Ceph cluster. */
import type { Context } from '../kernel/types.ts';
import { reconcile } from './reconcile.ts';
import type { CephCluster, CephWorld, PoolSettings } from './types.ts';

/** Sets or clears `noout`, which prevents OSDs from being marked out automatically. */
export function setNoout(ctx: Context<CephWorld>, cluster: CephCluster, isNoout: boolean): void {
  cluster.isNoout = isNoout;
  cluster.epoch += 1;
  reconcile(ctx, cluster.fsid);
}

/** Removes a pool. It must not contain any images. */
export function removePool(ctx: Context<CephWorld>, cluster: CephCluster, name: string): void {
  cluster.epoch += 1;
  cluster.pools = cluster.pools.filter((pool) => pool.name !== name);
  reconcile(ctx, cluster.fsid);
}

/** Changes a pool's settings, such as `size` or `min_size`. */
export function changePool(
  ctx: Context<CephWorld>,
  cluster: CephCluster,
  name: string,
  change: Partial<PoolSettings>,
): void {
  cluster.epoch += 1;
  const { epoch } = cluster;
  cluster.pools = cluster.pools.map((pool) => (pool.name === name ? { ...pool, ...change, epoch } : pool));
  reconcile(ctx, cluster.fsid);
}

/** Removes a CephFS but keeps its pools. */
export function removeFileSystem(ctx: Context<CephWorld>, cluster: CephCluster, name: string): void {
  cluster.epoch += 1;
  cluster.fileSystems = cluster.fileSystems.filter((other) => other !== name);
  reconcile(ctx, cluster.fsid);
}
