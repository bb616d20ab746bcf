/** The pool `.mgr`, in which the active manager keeps the databases of its modules (`mgr_module.py`). */
import { addPool } from './add-pool.ts';
import { defaultMinSize, defaultSize } from './config.ts';
import { reachableHosts } from './reach.ts';
import type { CephCluster, CephWorld } from './types.ts';

export const MANAGER_POOL = '.mgr';
/** The size of a new database. */
const DATABASE = { objects: 2, storedBytes: 459_280 } as const;

/** Records that another manager is active. It opens the database anew, and so replaces a deleted pool. */
export function activateManager(cluster: CephCluster, nowMs: number): void {
  cluster.managerSinceMs = nowMs;
  if (cluster.managerDatabase) cluster.managerDatabase = 'closed';
}

/** Creates the pool once as many OSDs are up and in as a pool has copies by default, on whichever hosts. */
export function createManagerPool(world: CephWorld, cluster: CephCluster): void {
  if (cluster.managerDatabase !== 'closed') return;
  const [host] = reachableHosts(world, cluster, cluster.managers);
  if (host === undefined) return;
  if (cluster.pools.some(({ name }) => name === MANAGER_POOL)) {
    cluster.managerDatabase = 'opening';
    return;
  }
  const size = defaultSize(world, host);
  if (cluster.osds.filter(({ isUp, isIn }) => isUp && isIn).length < size) return;
  const minSize = defaultMinSize(world, host, size);
  addPool(cluster, { name: MANAGER_POOL, size, minSize, pgCount: 1, application: 'mgr', autoscale: 'on' });
  cluster.managerDatabase = 'opening';
}

/** Opens the database as soon as its pool accepts writes, and creates it if the pool is empty. */
export function openManagerDatabase(cluster: CephCluster): void {
  if (cluster.managerDatabase !== 'opening') return;
  const own = cluster.pools.find(({ name }) => name === MANAGER_POOL);
  if (!own || !cluster.groups[`${own.id}.0`]?.takesWrites) return;
  cluster.managerDatabase = 'open';
  if (own.objects === 0)
    cluster.pools = cluster.pools.map((pool) => (pool === own ? { ...own, ...DATABASE } : pool));
}
