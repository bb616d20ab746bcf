/** Queries on the state of Ceph, for use in labs. */
import type { ShellWorld } from '../../../shell/types.ts';
import { cephClusterOf } from '../../../simulator/ceph/config.ts';
import { groupStates, healthChecks, ioState } from '../../../simulator/ceph/on-demand.ts';

type World = Readonly<ShellWorld>;

/** Whether `ceph health` would report HEALTH_OK. */
export function isCephHealthy(world: World, host: string): boolean {
  const cluster = cephClusterOf(world, host);
  return cluster !== undefined && cluster.quorum.length > 0 && healthChecks(world, cluster).length === 0;
}

/** The current I/O state of the Ceph cluster; undefined without Ceph. */
export function cephIo(world: World, host: string): ReturnType<typeof ioState> | undefined {
  const cluster = cephClusterOf(world, host);
  return cluster && ioState(cluster);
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

/** The number of monitors in the quorum; 0 without a majority. */
export function agreeingMonitors(world: World, host: string): number {
  return cephClusterOf(world, host)?.quorum.length ?? 0;
}

/** The number of hosts with at least one OSD that is up. */
export function hostsWithDisks(world: World, host: string): number {
  const osds = cephClusterOf(world, host)?.osds ?? [];
  return new Set(osds.filter(({ isUp }) => isUp).map((osd) => osd.host)).size;
}

/** The pool's `min_size`; 0 if the pool does not exist. */
export function neededCopies(world: World, host: string, pool: string): number {
  return cephClusterOf(world, host)?.pools.find(({ name }) => name === pool)?.minSize ?? 0;
}

/** How many OSDs `ceph -s` reports as up. */
export function runningOsds(world: World, host: string): number {
  return cephClusterOf(world, host)?.osds.filter(({ isUp }) => isUp).length ?? 0;
}

/** The pool's `size`; 0 if the pool does not exist. */
export function wantedCopies(world: World, host: string, pool: string): number {
  return cephClusterOf(world, host)?.pools.find(({ name }) => name === pool)?.size ?? 0;
}
