/** Builds a Ceph cluster from a specification, in its state before the hosts are powered on. */

import { formatCephConfig } from './config.ts';
import { imageKey, newImage } from './images.ts';
import { MANAGER_POOL } from './manager-pool.ts';
import type { CephCluster, Monitor, Osd, Pool, RbdImage } from './types.ts';

export interface CephSpec {
  readonly fsid: string;
  /** The Ceph network, in CIDR form. */
  readonly network: string;
  /** Each of these hosts runs a monitor and a manager. */
  readonly monitors: readonly Monitor[];
  /** One OSD per disk. `id` defaults to the index in this list. */
  readonly disks: readonly (Pick<Osd, 'host' | 'device' | 'sizeBytes'> &
    Partial<Pick<Osd, 'id' | 'deviceClass'>>)[];
  readonly pools: readonly Omit<Pool, 'epoch' | 'id'>[];
  readonly metadataServers?: readonly string[];
  readonly fileSystems?: readonly string[];
  /** Empty disks of guests. */
  readonly images?: readonly (Pick<RbdImage, 'name' | 'pool'> & { readonly sizeBytes: number })[];
}

/** Creates a cluster without daemons or pools. */
export function emptyCephCluster(fsid: string, nowMs: number): CephCluster {
  return {
    fsid,
    monitors: [],
    quorum: [],
    quorumSinceMs: nowMs,
    managers: [],
    managerSinceMs: nowMs,
    metadataServers: [],
    fileSystems: [],
    osds: [],
    crushHosts: [],
    upSinceMs: nowMs,
    inSinceMs: nowMs,
    pools: [],
    groups: {},
    peeredAtMs: nowMs,
    images: {},
    stalled: {},
    epoch: 1,
    told: [],
  };
}

/** Builds the cluster with all OSDs down. They come up when their hosts boot. */
export function buildCephCluster({
  fsid,
  monitors,
  disks,
  pools,
  metadataServers = [],
  fileSystems = [],
  images = [],
}: CephSpec): CephCluster {
  const osds = disks.map((disk, id) => ({ id, deviceClass: 'ssd', ...disk, isUp: false, isIn: true }));
  // The creation of each OSD and each pool counts as one map epoch.
  const made = pools.map((pool, at) => ({ ...pool, id: at + 1, epoch: osds.length + at + 2 }));
  return {
    ...emptyCephCluster(fsid, 0),
    monitors,
    managers: monitors.map(({ host }) => host),
    metadataServers,
    fileSystems,
    osds,
    crushHosts: [...new Set(osds.map(({ host }) => host))],
    pools: made,
    ...(pools.some(({ name }) => name === MANAGER_POOL) && { managerDatabase: 'open' }),
    images: Object.fromEntries(images.map((image) => [imageKey(image), newImage(image, 0)])),
    epoch: osds.length + pools.length + 1,
  };
}

/** The text of ceph.conf for a specification. */
export function cephConfigOf({ fsid, network, monitors }: CephSpec): string {
  const monitorAddresses = monitors.map(({ address }) => address);
  return formatCephConfig({ fsid, network, size: 3, minSize: 2, monitorAddresses });
}
