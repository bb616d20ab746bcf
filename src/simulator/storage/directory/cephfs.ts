/** The storage plugin for CephFS, a shared file system that Proxmox VE mounts on each node. */

import { cephClusterOf } from '../../ceph/config.ts';
import {
  availableBytes,
  dataPool,
  isStalled,
  monitorsAnswer,
  offlineFileSystems,
} from '../../ceph/on-demand.ts';
import type { CephCluster, Pool } from '../../ceph/types.ts';
import type { StoragePlugin } from '../plugin.ts';
import type { Storage } from '../types.ts';
import { filePath } from './volumes.ts';

/** The data pool of the storage's file system; undefined if there is no such file system. */
function poolOf(cluster: CephCluster | undefined, { properties }: Storage): Pool | undefined {
  const name = cluster && dataPool(cluster, properties['fs-name']);
  return cluster?.pools.find((pool) => pool.name === name);
}

export const cephfs: StoragePlugin = {
  isShared: true,
  noun: 'directory',
  canReplicate: false,
  obstacle(world, host, storage) {
    const cluster = cephClusterOf(world, host);
    if (cluster && poolOf(cluster, storage) && monitorsAnswer(world, cluster, host)) return undefined;
    return { warnings: [], problem: 'mount error: Job failed. See "journalctl -xe" for details.' };
  },
  space(world, host, storage) {
    const cluster = cephClusterOf(world, host);
    const pool = poolOf(cluster, storage);
    return cluster && pool && { usedBytes: pool.storedBytes, availableBytes: availableBytes(cluster, pool) };
  },
  // Files on CephFS are not simulated yet.
  volumes: () => [],
  isStalled(world, host, storage) {
    const cluster = cephClusterOf(world, host);
    const pool = poolOf(cluster, storage);
    if (cluster === undefined || pool === undefined) return false;
    const isServed = !offlineFileSystems(world, cluster).some(
      (name) => dataPool(cluster, name) === pool.name,
    );
    return !isServed || isStalled(world, cluster, host, pool.name);
  },
  path: filePath,
};
