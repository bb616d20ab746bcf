/** Calculates how many placement groups a pool should have, as the manager module pg_autoscaler does. */
import { totalBytes } from './space.ts';
import type { CephCluster, Pool } from './types.ts';

/** `mon_target_pg_per_osd` */
const GROUPS_PER_OSD = 100;
/** The default minimum number of placement groups (`PG_NUM_MIN`). */
const DEFAULT_MIN_PG_COUNT = 32;
/** `pg_autoscale_bias`: the metadata pool of a CephFS is small but busy. */
const METADATA_BIAS = 4;

function isMetadataPool({ fileSystems }: CephCluster, { name }: Pool): boolean {
  return fileSystems.some((fileSystem) => name === `${fileSystem}_metadata`);
}

/** `pg_num_min` of a pool. Ceph sets it for the manager's pool and for CephFS metadata pools. */
export function minPgCount(cluster: CephCluster, pool: Pool): number | undefined {
  if (pool.application === 'mgr') return 1;
  return isMetadataPool(cluster, pool) ? 16 : undefined;
}

function nearestPowerOfTwo(value: number): number {
  let below = 1;
  while (below * 2 <= value) below *= 2;
  return value - below > below * 2 - value ? below * 2 : below;
}

/** The number of placement groups that fits the share of the space that a pool takes. */
export function optimalPgCount(cluster: CephCluster, pool: Pool): number {
  const wholeBytes = totalBytes(cluster);
  const share = wholeBytes === 0 ? 0 : (pool.storedBytes * pool.size) / wholeBytes;
  const groups = cluster.osds.filter(({ isIn }) => isIn).length * GROUPS_PER_OSD;
  const bias = isMetadataPool(cluster, pool) ? METADATA_BIAS : 1;
  return Math.max(
    minPgCount(cluster, pool) ?? DEFAULT_MIN_PG_COUNT,
    nearestPowerOfTwo((share * groups * bias) / pool.size),
  );
}
