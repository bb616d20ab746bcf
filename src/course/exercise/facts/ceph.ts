/** Facts of Ceph that labs ask for. */
import type { ShellWorld } from '../../../shell/types.ts';
import { cephClusterOf } from '../../../simulator/ceph/config.ts';
import { groupStates, ioState } from '../../../simulator/ceph/groups.ts';
import { healthChecks } from '../../../simulator/ceph/health.ts';

type World = Readonly<ShellWorld>;

/** Would `ceph health` say HEALTH_OK? */
export function isCephHealthy(world: World, host: string): boolean {
  const cluster = cephClusterOf(world, host);
  return cluster !== undefined && cluster.quorum.length > 0 && healthChecks(world, cluster).length === 0;
}

/** What a write to Ceph meets now; undefined without Ceph. */
export function cephIo(world: World, host: string): ReturnType<typeof ioState> | undefined {
  const cluster = cephClusterOf(world, host);
  return cluster && ioState(cluster);
}

/**
 * On how many disks the next write to a pool lies when it is acknowledged, in the worst case; 0 = it has to wait, or
 * there is no such pool.
 */
export function copiesOfWrites(world: World, host: string, pool: string): number {
  const cluster = cephClusterOf(world, host);
  const groups = cluster ? groupStates(cluster).filter((group) => group.pool.name === pool) : [];
  const copies = groups.map(({ canServe, acting }) => (canServe ? acting.length : 0));
  return copies.length > 0 ? Math.min(...copies) : 0;
}

/** How many monitors agree with each other; 0 without a majority. */
export function agreeingMonitors(world: World, host: string): number {
  return cephClusterOf(world, host)?.quorum.length ?? 0;
}

/** On how many hosts does a disk of Ceph work? */
export function hostsWithDisks(world: World, host: string): number {
  const osds = cephClusterOf(world, host)?.osds ?? [];
  return new Set(osds.filter(({ isUp }) => isUp).map((osd) => osd.host)).size;
}

/** How many copies of a pool have to be there for a write to be acknowledged; 0 when there is no such pool. */
export function neededCopies(world: World, host: string, pool: string): number {
  return cephClusterOf(world, host)?.pools.find(({ name }) => name === pool)?.minSize ?? 0;
}

/** How many OSDs `ceph -s` reports as up. */
export function runningOsds(world: World, host: string): number {
  return cephClusterOf(world, host)?.osds.filter(({ isUp }) => isUp).length ?? 0;
}

/** How many copies a pool is set to keep; 0 when there is no such pool. */
export function wantedCopies(world: World, host: string, pool: string): number {
  return cephClusterOf(world, host)?.pools.find(({ name }) => name === pool)?.size ?? 0;
}
