/** Checks of the practical exam. They accept every way of building a dual-node cluster. */
import { findGuest } from '#simulator/guests/config.ts';
import { diskOf } from '#simulator/guests/written-data.ts';
import { findAddress } from '#simulator/hardware/reachability.ts';
import { qdeviceView } from '#simulator/quorum/views.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { storageStatuses } from '#simulator/storage/status.ts';
import { lastHeartbeatMs } from '#simulator/zfs/guest-workload.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import type { World } from '../exercise.ts';
import { answersOn, connectedLinks, isReplicated } from '../facts/cluster.ts';
import { failoversOf } from '../facts/failovers.ts';
import { isUndamagedCopy } from '../facts/guest-data.ts';
import { dataVdevs, survivesAnyDisk } from '../facts/pools.ts';
import { longestPauseS } from '../facts/schedules.ts';
import { defineCheck, hostsOf } from './define.ts';

/** The longest time between a guest's last heartbeat and the power cut. A simulated guest writes one every second. */
const HEARTBEAT_GAP_MS = 1000;

/** The dataset that holds the volumes of a ZFS storage. */
function rootDataset(world: World, node: string, id: string): string | undefined {
  const found = storageStatuses(world, node).find(({ storage }) => storage.id === id)?.storage;
  return found?.type === 'zfspool' ? found.properties.pool : undefined;
}

function runsFrom(world: World, node: string, vmid: string, storage: string): boolean {
  const guest = world.guests.running[node]?.[vmid];
  const isOnStorage = guest && diskOf(world, node, guest)?.startsWith(`${storage}:`);
  return (
    isOnStorage === true && findGuest(world, node, vmid)?.type === 'qemu' && answersOn(world, node, vmid)
  );
}

/** Whether a dataset other than the replicated volume holds the VM's writes up to one of the power cuts. */
function hasRescued(world: World, vmid: string, pool: string, storage: string): boolean {
  const cuts = failoversOf(world, vmid).filter(({ lostS }) => lostS > 0);
  return hostsOf(world).some((node) => {
    const datasets = Object.entries(poolByName(world, node, pool)?.content.datasets ?? {});
    return datasets.some(([dataset, { type, head }]) => {
      // A container on the same node stopped writing at the same moment, but holds none of the VM's data.
      if (type !== 'volume') return false;
      if (dataset === `${rootDataset(world, node, storage) ?? pool}/vm-${vmid}-disk-0`) return false;
      const heartbeatMs = lastHeartbeatMs(world, node, dataset) ?? Number.NEGATIVE_INFINITY;
      const isInTime = cuts.some(({ cutMs }) => Math.abs(cutMs - heartbeatMs) <= HEARTBEAT_GAP_MS);
      return isInTime && isUndamagedCopy(world, vmid, head.objects['']?.content ?? '');
    });
  });
}

export const EXAM_CHECKS = {
  'links-at-least': defineCheck({
    parameters: { node: 'host', count: 'number' },
    holds: (world, { node, count }) => connectedLinks(world, node) >= count,
    evidence: ['corosync-cfgtool -s'],
    part: 'link',
  }),
  'qdevice-host': defineCheck({
    parameters: { node: 'host', host: 'host' },
    holds: (world, { node, host }) =>
      findAddress(world, qdeviceView(world, node)?.qnetdHost ?? '')?.host === host,
    evidence: ['corosync-qdevice-tool -s'],
    part: 'qdevice',
  }),
  'pool-mirrored': defineCheck({
    parameters: { node: 'host', pool: 'text' },
    holds: (world, { node, pool }) =>
      survivesAnyDisk(world, node, pool) &&
      dataVdevs(world, node, pool).every(({ layout }) => layout.type === 'mirror'),
    evidence: ['zpool status'],
    part: 'pool',
    isLocal: true,
  }),
  'storage-within': defineCheck({
    parameters: { node: 'host', storage: 'text', pool: 'text' },
    holds: (world, { node, storage, pool }) => poolNameOf(rootDataset(world, node, storage) ?? '') === pool,
    evidence: ['cat /etc/pve/storage.cfg'],
  }),
  'vm-runs-from': defineCheck({
    parameters: { guest: 'guest', storage: 'text' },
    holds: (world, { guest, storage }) =>
      hostsOf(world).some((node) => runsFrom(world, node, guest, storage)),
    evidence: ['qm list', 'qm config'],
    part: 'guest',
  }),
  'replicates-every': defineCheck({
    parameters: { guest: 'guest', minutes: 'number' },
    holds: (world, { guest, minutes }) =>
      hostsOf(world).some((node) =>
        localJobs(world, node).some(
          ({ job }) =>
            job.guest === guest &&
            !job.isDisabled &&
            isReplicated(world, node, job.id) &&
            longestPauseS(job.schedule) <= minutes * 60,
        ),
      ),
    evidence: ['pvesr list', 'pvesr status'],
    part: 'guest',
  }),
  'non-master-failover': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) => failoversOf(world, guest).some(({ wasMaster }) => !wasMaster),
    evidence: [],
    part: 'guest',
  }),
  'master-failover': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) => failoversOf(world, guest).some(({ wasMaster }) => wasMaster),
    evidence: [],
    part: 'guest',
  }),
  'writes-rescued': defineCheck({
    parameters: { guest: 'guest', pool: 'text', storage: 'text' },
    holds: (world, { guest, pool, storage }) => hasRescued(world, guest, pool, storage),
    evidence: [],
    part: 'guest',
  }),
};
