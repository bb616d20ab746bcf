/** Checks that a service is restored. They describe the absence of a symptom, so any fix counts. */
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { guestConfig } from '#simulator/guests/config.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { linkViews } from '#simulator/quorum/views.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { isLeafOnDisk } from '#simulator/zfs/pool/event-daemon.ts';
import { importedPools } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { poolLeaves } from '#simulator/zfs/vdev/tree.ts';
import type { World } from '../exercise.ts';
import { guestNode, isPoolHealthy, isQuorate, isRunning, memberCount, runsOn } from '../facts/cluster.ts';
import { isSystemDiskDamaged } from '../facts/guest-data.ts';
import { availableBytes, hasPool, survivesAnyDisk } from '../facts/pools.ts';
import { hasBlankDisk, nodesOf, takeoverMs } from '../facts/since-start.ts';
import { defineCheck } from './define.ts';

/** Returns the host's physical disks that belong to the pool. */
export function disksOf(world: World, host: string, pool: Pool) {
  const leaves = poolLeaves(pool);
  return (world.hardware.hosts[host]?.disks ?? []).filter(({ device }) =>
    leaves.some((leaf) => isLeafOnDisk(world, host, leaf, device)),
  );
}

function isInService(world: World, vmid: string): boolean {
  const [host, second] = nodesOf(world).filter((node) => runsOn(world, node, vmid));
  const span = answeredSpans(world, vmid).at(-1);
  if (!host || second || !span || span.untilAtMs !== undefined) return false;
  return (
    guestNode(world, host, vmid) === host && !hasBlankDisk(world, vmid) && !isSystemDiskDamaged(world, vmid)
  );
}

/** How many peers the node reaches over two different networks. */
function redundantPeers(world: World, node: string): number {
  const nics = world.hardware.hosts[node]?.nics ?? [];
  const paths = linkViews(world, node)
    .filter(({ isConnected }) => isConnected)
    .map((link) => ({ ...link, network: nics.find((nic) => nic.address === link.localAddress)?.network }));
  const redundant = paths.filter((one) =>
    paths.some((other) => other.peerNodeId === one.peerNodeId && other.network !== one.network),
  );
  return new Set(redundant.map(({ peerNodeId }) => peerNodeId)).size;
}

export const SERVICE_CHECKS = {
  'guest-in-service': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) => isInService(world, guest),
    evidence: [],
    part: 'guest',
  }),
  'vm-changeable': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) =>
      nodesOf(world).some((node) => {
        const config = guestConfig(world, node, 'qemu', guest) ?? guestConfig(world, node, 'lxc', guest);
        return config !== undefined && config.lock === undefined && isQuorate(world, node);
      }),
    evidence: ['qm config', 'pvecm status'],
    part: 'guest',
  }),
  'cluster-complete': defineCheck({
    parameters: { nodes: 'hosts' },
    holds: (world, { nodes }) =>
      nodes.every(
        (node) =>
          isQuorate(world, node) &&
          memberCount(world, node) === nodes.length &&
          isRunning(world, node, 'pve-cluster'),
      ),
    evidence: ['pvecm status', 'systemctl status'],
  }),
  'links-redundant': defineCheck({
    parameters: { nodes: 'hosts' },
    holds: (world, { nodes }) => nodes.every((node) => redundantPeers(world, node) === nodes.length - 1),
    evidence: ['corosync-cfgtool -n'],
    part: 'link',
  }),
  'cable-seated': defineCheck({
    parameters: { host: 'host', nic: 'text' },
    holds: (world, { host, nic }) =>
      world.hardware.hosts[host]?.nics.find(({ name }) => name === nic)?.cable === 'plugged',
    evidence: [],
    part: 'link',
  }),
  'replicated-again': defineCheck({
    parameters: { guest: 'guest', to: 'host?' },
    holds: (world, { guest, to }) =>
      nodesOf(world)
        .flatMap((node) => localJobs(world, node))
        .some(
          ({ job, state }) =>
            job.guest === guest &&
            job.target === (to ?? job.target) &&
            !job.isDisabled &&
            job.removal === undefined &&
            state.fail_count === 0 &&
            state.last_sync >= epochSecondsOf(world, takeoverMs(world)),
        ),
    evidence: [],
    part: 'guest',
  }),
  'pools-sound': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds(world, { node, pool }) {
      const isSound = (one: Pool) =>
        isPoolHealthy(world, node, one.name) &&
        survivesAnyDisk(world, node, one.name) &&
        one.scan?.state !== 'running' &&
        disksOf(world, node, one).every((disk) => !disk.readErrorPercent && !disk.isPulled);
      return hasPool(world, node, pool) && importedPools(world, node).every(isSound);
    },
    evidence: [],
    part: 'pool',
  }),
  'space-available': defineCheck({
    parameters: { node: 'host', pool: 'text', size: 'size' },
    holds: (world, { node, pool, size }) => availableBytes(world, node, pool) >= size,
    evidence: ['zfs list'],
    part: 'pool',
  }),
};
