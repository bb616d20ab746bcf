/** Creates the Ceph configuration, OSDs, pools and file systems for `pveceph`. */

import { findDisk, randomGuid } from '../hardware/disks.ts';
import type { Context } from '../kernel/types.ts';
import { startUnit } from '../os/units.ts';
import { commitFile } from '../pmxcfs/replicate.ts';
import { addPool } from './add-pool.ts';
import { CEPH_CONF, formatCephConfig } from './config.ts';
import { addOsdUnit, osdUnit } from './osd-units.ts';
import { reconcile } from './reconcile.ts';
import { emptyCephCluster } from './spec.ts';
import type { CephCluster, CephWorld, Pool, PoolSettings } from './types.ts';

interface InitSettings {
  /** The Ceph network, in CIDR form. */
  readonly network: string;
  readonly size: number;
  readonly minSize: number;
}

/** `pveceph init`: writes a new configuration without starting any daemons. */
export function initCeph(ctx: Context<CephWorld>, host: string, settings: InitSettings): void {
  const fsid = randomGuid(ctx).toLowerCase();
  ctx.world.ceph[fsid] = { ...emptyCephCluster(fsid, ctx.nowMs), managerDatabase: 'closed' };
  const text = formatCephConfig({ fsid, ...settings, monitorAddresses: [] });
  commitFile(ctx, host, CEPH_CONF, text, text);
}

/** Turns a disk into an OSD, which starts at once and is then backfilled. */
export function createOsd(
  ctx: Context<CephWorld>,
  cluster: CephCluster,
  disk: { readonly host: string; readonly device: string; readonly sizeBytes: number },
  deviceClass: string,
): void {
  const taken = new Set(cluster.osds.map(({ id }) => id));
  let id = 0;
  while (taken.has(id)) id += 1;
  const { host, device } = disk;
  const found = findDisk(ctx.world, host, device);
  if (found) found.isOsd = true;
  cluster.crushHosts = [...new Set([...cluster.crushHosts, host])];
  cluster.osds.push({ ...disk, id, deviceClass, madeAtMs: ctx.nowMs, isUp: false, isIn: false });
  addOsdUnit(ctx.world.os[host], id);
  startUnit(ctx, host, osdUnit(id));
  reconcile(ctx, cluster.fsid);
}

/** Adds a CephFS. Its pools must already exist. */
export function createFileSystem(ctx: Context<CephWorld>, cluster: CephCluster, name: string): void {
  cluster.epoch += 1;
  cluster.fileSystems = [...cluster.fileSystems, name];
  reconcile(ctx, cluster.fsid);
}

/** Creates an empty pool. */
export function createPool(
  ctx: Context<CephWorld>,
  cluster: CephCluster,
  pool: PoolSettings & Pick<Pool, 'name'>,
): void {
  addPool(cluster, pool);
  reconcile(ctx, cluster.fsid);
}
