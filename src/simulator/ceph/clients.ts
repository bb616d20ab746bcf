/** Tracks, for each host, the Ceph pools on which client I/O is stalled. */
import type { Context } from '../kernel/types.ts';
import { cephClusterOf } from './config.ts';
import { waitingPools } from './groups.ts';
import { canReachOverCeph } from './reach.ts';
import type { CephCluster, CephWorld } from './types.ts';

/**
 * The pools that are stalled for clients on this host: a placement group has too few copies, or one of its OSDs is
 * unreachable but not yet marked down.
 */
function stalledPools(world: CephWorld, cluster: CephCluster, host: string): readonly string[] {
  const silent = new Set(
    cluster.osds
      .filter((osd) => osd.silentSinceMs !== undefined || !canReachOverCeph(world, cluster, host, osd.host))
      .map(({ id }) => id),
  );
  return waitingPools(cluster, silent);
}

/** Whether a client's writes from this host to the pool are blocked. */
export function isStalled(world: CephWorld, cluster: CephCluster, host: string, pool: string): boolean {
  return stalledPools(world, cluster, host).includes(pool);
}

/** Recomputes `cluster.stalled` and emits `ceph.io` for each host whose list has changed. */
export function updateStalledPools(ctx: Context<CephWorld>, cluster: CephCluster): void {
  const { world } = ctx;
  const before = cluster.stalled;
  const hosts = Object.keys(world.os).filter((host) => cephClusterOf(world, host) === cluster);
  const now = hosts.map((host) => [host, stalledPools(world, cluster, host)] as const);
  cluster.stalled = Object.fromEntries(now.filter(([, pools]) => pools.length > 0));
  for (const [host, stalled] of now) {
    if (stalled.join() !== (before[host] ?? []).join()) ctx.emit('ceph.io', { stalled }, host);
  }
}
