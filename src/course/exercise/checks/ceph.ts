/** Checks of Ceph: health, monitors, OSDs and pools. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { ioState } from '#simulator/ceph/on-demand.ts';
import type { World } from '../exercise.ts';
import { copiesOfWrites, isCephHealthy } from '../facts/ceph.ts';
import { defineCheck, hostsOf } from './define.ts';

/** Any running node that knows the Ceph cluster. */
const cephNode = (world: World): string => hostsOf(world).find((host) => cephClusterOf(world, host)) ?? '';

const clusterOf = (world: World) => cephClusterOf(world, cephNode(world));

const osdsOf = (world: World, node: string) =>
  clusterOf(world)?.osds.filter(({ host }) => host === node) ?? [];

export const CEPH_CHECKS = {
  'ceph-healthy': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => isCephHealthy(world, node),
    evidence: ['ceph -s'],
    part: 'host',
  }),
  'ceph-io': defineCheck({
    parameters: { node: 'host' },
    holds: (world, { node }) => {
      const cluster = cephClusterOf(world, node);
      return cluster !== undefined && ioState(cluster) === 'flows';
    },
    evidence: [],
    part: 'host',
  }),
  'ceph-monitors': defineCheck({
    parameters: { nodes: 'hosts' },
    holds: (world, { nodes }) => nodes.every((node) => clusterOf(world)?.quorum.includes(node)),
    evidence: ['ceph -s'],
    part: 'host',
  }),
  'ceph-osd-up': defineCheck({
    parameters: { node: 'host', disk: 'text?' },
    holds: (world, { node, disk }) =>
      osdsOf(world, node).some(({ isUp, device }) => isUp && device === (disk ?? device)),
    evidence: ['ceph osd tree'],
    part: 'disk',
  }),
  'ceph-pool': defineCheck({
    parameters: { pool: 'text', size: 'number?', min_size: 'number?' },
    holds: (world, { pool, size, min_size }) =>
      (clusterOf(world)?.pools ?? []).some(
        (one) =>
          one.name === pool && one.size === (size ?? one.size) && one.minSize === (min_size ?? one.minSize),
      ),
    evidence: ['ceph osd pool ls detail'],
  }),
  'ceph-all-pools': defineCheck({
    parameters: { size: 'number', min_size: 'number' },
    holds: (world, { size, min_size }) => {
      const pools = clusterOf(world)?.pools ?? [];
      return pools.length > 0 && pools.every((pool) => pool.size === size && pool.minSize === min_size);
    },
    evidence: ['ceph osd pool ls detail'],
  }),
  'ceph-writes': defineCheck({
    parameters: { pool: 'text', copies: 'number?' },
    holds: (world, { pool, copies }) => {
      const written = copiesOfWrites(world, cephNode(world), pool);
      return written > 0 && written === (copies ?? written);
    },
    evidence: ['ceph pg ls'],
  }),
};
