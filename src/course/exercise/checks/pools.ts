/** Checks of ZFS pools and of Proxmox VE storages. */
import { storagesOf } from '#simulator/storage/config.ts';
import { storageStatuses } from '#simulator/storage/status.ts';
import { importedPools, poolByName } from '#simulator/zfs/pool-state.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { isPoolHealthy, isStorageActive } from '../facts/cluster.ts';
import {
  dataVdevs,
  hasMember,
  hasPool,
  missingMembers,
  poolStateOf,
  survivesAnyDisk,
} from '../facts/pools.ts';
import { defineCheck } from './define.ts';
import { disksOf } from './service.ts';

/** Returns a vdev's type as `zpool create` spells it: `mirror`, `raidz2`. */
const typeOf = (layout: Layout): string => ('parity' in layout ? layout.type + layout.parity : layout.type);

export const POOL_CHECKS = {
  'pool-healthy': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) => isPoolHealthy(world, node, pool),
    evidence: ['zpool status'],
    part: 'pool',
    isLocal: true,
  }),
  'pool-exists': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) => hasPool(world, node, pool),
    evidence: ['zpool status'],
    part: 'pool',
    isLocal: true,
  }),
  'pool-redundant': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) => survivesAnyDisk(world, node, pool),
    evidence: ['zpool status'],
    part: 'pool',
    isLocal: true,
  }),
  'pool-state': defineCheck({
    parameters: { node: 'host', pool: 'text', state: 'text' },
    holds: (world, { node, pool, state }) => poolStateOf(world, node, pool) === state.toUpperCase(),
    evidence: ['zpool status'],
    part: 'pool',
  }),
  'has-pools': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => importedPools(world, node).length > 0,
    evidence: ['zpool list'],
  }),
  'pool-destroyed': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) =>
      !hasPool(world, node, pool) &&
      Object.values(world.zfs[node]?.pools ?? {}).some(
        ({ name, state }) => name === pool && state === 'destroyed',
      ),
    evidence: ['zpool import -D'],
    isLocal: true,
  }),
  'pool-layout': defineCheck({
    parameters: { node: 'host', pool: 'text', type: 'text', disks: 'number' },
    holds: (world, { node, pool, type, disks }) => {
      const [vdev, ...others] = dataVdevs(world, node, pool);
      return vdev?.disks === disks && typeOf(vdev.layout) === type && others.length === 0;
    },
    evidence: ['zpool status'],
    part: 'pool',
    isLocal: true,
  }),
  'mirror-of': defineCheck({
    parameters: { node: 'host', pool: 'text', first: 'text', second: 'text' },
    holds: (world, { node, pool, first, second }) => {
      const [vdev, ...others] = dataVdevs(world, node, pool);
      const isPair = vdev?.layout.type === 'mirror' && vdev.disks === 2 && others.length === 0;
      const found = poolByName(world, node, pool);
      const devices = found ? disksOf(world, node, found).map(({ device }) => device) : [];
      return isPair && devices.includes(first) && devices.includes(second);
    },
    evidence: ['zpool status'],
  }),
  'pool-vdevs': defineCheck({
    parameters: { node: 'host', pool: 'text', count: 'number' },
    holds: (world, { node, pool, count }) => dataVdevs(world, node, pool).length === count,
    evidence: ['zpool status'],
    part: 'pool',
  }),
  'pool-ashift': defineCheck({
    parameters: { node: 'host', pool: 'text', ashift: 'number' },
    holds: (world, { node, pool, ashift }) => {
      const vdevs = dataVdevs(world, node, pool);
      return vdevs.length > 0 && vdevs.every(({ sectorBytes }) => sectorBytes === 2 ** ashift);
    },
    evidence: ['zdb -C'],
    part: 'pool',
    isLocal: true,
  }),
  'disk-online': defineCheck({
    parameters: { node: 'host', pool: 'text', disk: 'text' },
    holds: (world, { node, pool, disk }) =>
      hasMember(world, node, pool, disk) && !missingMembers(world, node, pool).includes(disk),
    evidence: ['zpool status'],
    part: 'disk',
    isLocal: true,
  }),
  'storage-pool': defineCheck({
    parameters: { node: 'host', storage: 'text', pool: 'text' },
    holds: (world, { node, storage, pool }) =>
      storageStatuses(world, node).some(
        ({ storage: { id, type, properties } }) =>
          id === storage && type === 'zfspool' && properties.pool === pool,
      ),
    evidence: ['cat /etc/pve/storage.cfg'],
  }),
  'storage-refuses': defineCheck({
    parameters: { node: 'host', storage: 'text', content: 'text' },
    holds: (world, { node, storage, content }) =>
      storagesOf(world, node).some((one) => one.id === storage && !one.content.includes(content)),
    evidence: ['cat /etc/pve/storage.cfg'],
  }),
  'storage-active': defineCheck({
    parameters: { node: 'host', storage: 'text' },
    holds: (world, { node, storage }) => isStorageActive(world, node, storage),
    evidence: ['pvesm status'],
    part: 'host',
  }),
};
