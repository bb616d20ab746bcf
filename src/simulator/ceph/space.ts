/** Used and available space of a Ceph cluster and its pools. */
import { storedCopies } from './copies.ts';
import type { CephCluster, Pool } from './types.ts';

/** `mon_osd_full_ratio`: an OSD that is this full accepts no more writes. */
const FULL_RATIO = 0.95;

function sum(values: Iterable<number>): number {
  return [...values].reduce((total, value) => total + value, 0);
}

/** The raw capacity of all OSDs that are in. */
export function totalBytes({ osds }: CephCluster): number {
  return sum(osds.filter(({ isIn }) => isIn).map(({ sizeBytes }) => sizeBytes));
}

/** Raw bytes used, by OSD id. OSDs that are out are omitted. */
export function usedBytesByOsd(
  cluster: CephCluster,
  nowMs: number,
  only?: Pool,
): ReadonlyMap<number, number> {
  const used = new Map(cluster.osds.filter(({ isIn }) => isIn).map(({ id }) => [id, 0]));
  for (const { pool, osd, bytes } of storedCopies(cluster, nowMs)) {
    const before = used.get(osd);
    if (before !== undefined && pool === (only ?? pool)) used.set(osd, before + bytes);
  }
  return used;
}

/** Raw bytes used by all pools, or by the pool `only`. */
export function usedBytes(cluster: CephCluster, nowMs: number, only?: Pool): number {
  return sum(usedBytesByOsd(cluster, nowMs, only).values());
}

/** The bytes that can still be written to a pool, before replication (`MAX AVAIL` of `ceph df`). */
export function availableBytes(cluster: CephCluster, { size }: Pool): number {
  const neededBytes = sum(cluster.pools.map((pool) => pool.storedBytes * pool.size));
  return Math.max(0, Math.floor((totalBytes(cluster) * FULL_RATIO - neededBytes) / size));
}

/** Whether the OSDs have reached the full ratio, assuming that data is spread evenly. */
export function isClusterFull(cluster: CephCluster): boolean {
  const [pool] = cluster.pools;
  return pool !== undefined && totalBytes(cluster) > 0 && availableBytes(cluster, pool) === 0;
}
