/** Queries on the state of Ceph, for use in labs. */
import type { ShellWorld } from '#shell/types.ts';
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { groupStates, healthChecks } from '#simulator/ceph/on-demand.ts';

type World = Readonly<ShellWorld>;

/** Whether `ceph health` would report HEALTH_OK. */
export function isCephHealthy(world: World, host: string): boolean {
  const cluster = cephClusterOf(world, host);
  return cluster !== undefined && cluster.quorum.length > 0 && healthChecks(world, cluster).length === 0;
}

/**
 * The worst-case number of copies of the next write to a pool when it is acknowledged. 0 if the write would block or
 * the pool does not exist.
 */
export function copiesOfWrites(world: World, host: string, pool: string): number {
  const cluster = cephClusterOf(world, host);
  const groups = cluster ? groupStates(cluster).filter((group) => group.pool.name === pool) : [];
  const copies = groups.map(({ canServe, acting }) => (canServe ? acting.length : 0));
  return copies.length > 0 ? Math.min(...copies) : 0;
}

/** How many OSDs `ceph -s` reports as up. */
export function runningOsds(world: World, host: string): number {
  return cephClusterOf(world, host)?.osds.filter(({ isUp }) => isUp).length ?? 0;
}
