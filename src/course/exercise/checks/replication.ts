/** Checks of replication jobs, replicas and the free space for them. */
import { guestConfigFile, locateGuest } from '#simulator/guests/config.ts';
import { guestVolumes } from '#simulator/guests/volumes.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import type { World } from '../exercise.ts';
import { isQuorate, isUp, replicationIntervalS, secondsSinceSync } from '../facts/cluster.ts';
import { availableBytes, hasPool } from '../facts/pools.ts';
import { defineCheck, hostsOf } from './define.ts';

/**
 * Returns a guest's replication jobs, each with the node that runs it. Quorate nodes are preferred, because one that
 * is booting or cut off may still list jobs that have moved away.
 */
export function jobsOf(world: World, guest: string, to?: string) {
  const quorate = hostsOf(world).filter((host) => isUp(world, host) && isQuorate(world, host));
  return (quorate.length > 0 ? quorate : hostsOf(world))
    .flatMap((host) => localJobs(world, host).map((local) => ({ ...local, host })))
    .filter(({ job }) => job.guest === guest && job.target === (to ?? job.target));
}

function snapshotGuids(world: World, host: string, dataset: string) {
  const snapshots = poolByName(world, host, poolNameOf(dataset))?.content.datasets[dataset]?.snapshots;
  return (snapshots ?? []).map(({ guid }) => guid);
}

export const REPLICATION_CHECKS = {
  replicated: defineCheck({
    parameters: { guest: 'guest', to: 'host?' },
    holds: (world, { guest, to }) =>
      jobsOf(world, guest, to).some(({ state }) => state.fail_count === 0 && state.last_sync > 0),
    evidence: ['pvesr status'],
    part: 'guest',
  }),
  'skips-replication': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) => {
      const found = locateGuest(world, guest);
      const text = found && guestConfigFile(world, found.host, found.type, guest, found.node);
      return text ? guestVolumes(text).some(({ isCdrom, isReplicated }) => !isCdrom && !isReplicated) : false;
    },
    evidence: ['qm config', 'pct config'],
  }),
  'replication-job': defineCheck({
    parameters: { guest: 'guest', to: 'host?', every: 'span?' },
    holds: (world, { guest, to, every }) =>
      jobsOf(world, guest, to).some(
        ({ host, job }) => every === undefined || replicationIntervalS(world, host, job.id) === every / 1000,
      ),
    evidence: ['pvesr list'],
    part: 'guest',
  }),
  'replication-fails': defineCheck({
    parameters: { guest: 'guest' },
    holds: (world, { guest }) => jobsOf(world, guest).some(({ state }) => state.fail_count > 0),
    evidence: ['pvesr status'],
    part: 'guest',
  }),
  'replication-disabled': defineCheck({
    parameters: { guests: 'guests' },
    holds: (world, { guests }) =>
      guests
        .map((guest) => jobsOf(world, guest))
        .every((jobs) => jobs.length > 0 && jobs.every(({ job }) => job.isDisabled)),
    evidence: ['pvesr list'],
    part: 'guest',
  }),
  'replication-enabled': defineCheck({
    parameters: { guest: 'guest', to: 'host?' },
    holds: (world, { guest, to }) =>
      jobsOf(world, guest, to).some(({ job }) => !job.isDisabled && job.removal === undefined),
    evidence: ['pvesr list'],
    part: 'guest',
  }),
  'replica-older': defineCheck({
    parameters: { guest: 'guest', than: 'span' },
    holds: (world, { guest, than }) =>
      jobsOf(world, guest).some(
        ({ host, job }) => (secondsSinceSync(world, host, job.id) ?? 0) > than / 1000,
      ),
    evidence: ['pvesr status'],
    part: 'guest',
  }),
  'space-below': defineCheck({
    parameters: { node: 'host', pool: 'text', size: 'size' },
    holds: (world, { node, pool, size }) =>
      isUp(world, node) && hasPool(world, node, pool) && availableBytes(world, node, pool) < size,
    evidence: ['zfs list'],
    part: 'pool',
    isLocal: true,
  }),
  'snapshot-rescued': defineCheck({
    parameters: { node: 'host', dataset: 'text', to: 'text' },
    holds: (world, { node, dataset, to }) => {
      const copied = snapshotGuids(world, node, to);
      const replicated = hostsOf(world).flatMap((host) =>
        host === node ? [] : snapshotGuids(world, host, dataset),
      );
      return snapshotGuids(world, node, dataset).some(
        (guid) => copied.includes(guid) && !replicated.includes(guid),
      );
    },
    evidence: ['zfs list -t snapshot -o name,guid'],
    part: 'pool',
    isLocal: true,
  }),
};
