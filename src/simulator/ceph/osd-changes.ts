/** Administrative actions on OSDs: marking them out or in, and removing them. */
import { findDisk } from '../hardware/disks.ts';
import type { Context } from '../kernel/types.ts';
import { removeCopies } from './copies.ts';
import { removeOsdUnit } from './osd-units.ts';
import { markIn, reconcile } from './reconcile.ts';
import type { CephCluster, CephWorld, Osd } from './types.ts';

/** `ceph osd out`: the OSD's copies move to other OSDs. It stays out until it is marked in manually. */
export function markOutManually(ctx: Context<CephWorld>, cluster: CephCluster, osd: Osd): void {
  markIn(ctx, cluster, osd, false);
  osd.isOutByHand = true;
  reconcile(ctx, cluster.fsid);
}

/** `ceph osd in`: the OSD gets its share of the copies again. */
export function markInManually(ctx: Context<CephWorld>, cluster: CephCluster, osd: Osd): void {
  markIn(ctx, cluster, osd, true);
  delete osd.isOutByHand;
  reconcile(ctx, cluster.fsid);
}

/** Removes an OSD from all maps. Its logical volume keeps occupying the disk unless `isWiped` is set. */
export function removeOsd(ctx: Context<CephWorld>, cluster: CephCluster, osd: Osd, isWiped: boolean): void {
  removeOsdUnit(ctx, osd);
  removeCopies(cluster, osd.id);
  cluster.osds = cluster.osds.filter((other) => other !== osd);
  cluster.epoch += 1;
  const disk = findDisk(ctx.world, osd.host, osd.device);
  if (isWiped && disk) delete disk.isOsd;
  reconcile(ctx, cluster.fsid);
}
