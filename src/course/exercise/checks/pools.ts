/** Checks of ZFS pools and of Proxmox VE storages. */
import { isPoolHealthy, isStorageActive } from '../facts/cluster.ts';
import { hasPool, survivesAnyDisk } from '../facts/pools.ts';
import { defineCheck } from './define.ts';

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
  'storage-active': defineCheck({
    parameters: { node: 'host', storage: 'text' },
    holds: (world, { node, storage }) => isStorageActive(world, node, storage),
    evidence: ['pvesm status'],
    part: 'host',
  }),
};
