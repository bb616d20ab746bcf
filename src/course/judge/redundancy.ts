/** Measures how many failures a cluster tolerates, and finds where that is less than at the start. */

import { fillPlaceholders } from '#i18n/placeholders.ts';
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { corosyncConfig, linkViews, quorumView } from '#simulator/quorum/views.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { isUsable, tolerance } from '#simulator/zfs/vdev/state.ts';
import { liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import type { Values, World } from '../exercise/exercise.ts';
import { copiesOfWrites } from '../exercise/facts/ceph.ts';
import { hasDiskOn } from '../exercise/facts/guest-data.ts';
import { nodesOf } from '../exercise/facts/since-start.ts';
import type { Wording } from '../exercise/sentence.ts';
import type { PossibleHarm } from './harm.ts';
import { pausedJobCount } from './paused-replication.ts';

/** For each redundancy harm, the ids of the standard harms that describe the same loss. */
const COVERED_BY = {
  'fewer-disks': ['single-disk', 'suspended'],
  'fewer-votes': ['dead-vote', 'node-removed', 'forced-quorum'],
  'fewer-links': [],
  'fewer-replicas': ['unreplicated', 'stranded'],
  'fewer-copies': [],
} as const;

/** The amount of one kind of redundancy. `subject` names the pool or guest that it applies to, if any. */
interface Reserve {
  readonly id: keyof typeof COVERED_BY;
  readonly subject: Values;
  /** The redundancy as configured and as currently working. Removing a broken part lowers only the first. */
  readonly amounts: readonly [configured: number, working: number];
}

/**
 * Measures how many disk failures each pool tolerates. Pools that are not imported count too, so that an export or a
 * shutdown hides nothing.
 */
function poolReserves(world: World, node: string): Reserve[] {
  const pools = Object.values(world.zfs[node]?.pools ?? {}).filter(({ state }) => state !== 'destroyed');
  return pools.map((pool) => {
    const groups = liveTopLevels(pool)
      .filter(({ allocationClass }) => allocationClass !== 'log')
      .map(({ vdev }) =>
        vdev.type === 'leaf'
          ? { tolerated: 0, failed: 0 }
          : { tolerated: tolerance(vdev), failed: vdev.children.filter((child) => !isUsable(child)).length },
      );
    const configured = Math.min(...groups.map(({ tolerated }) => tolerated));
    const working = Math.min(...groups.map(({ tolerated, failed }) => tolerated - failed));
    return { id: 'fewer-disks', subject: { node, pool: pool.name }, amounts: [configured, working] };
  });
}

function voteReserves(world: World, node: string): Reserve[] {
  const view = quorumView(world, node);
  const config = corosyncConfig(world, node);
  if (!view || !config) return [];
  const voters = config.nodes.length + (config.device ? 1 : 0);
  const amounts = [Math.ceil(voters / 2) - 1, view.totalVotes - view.quorum] as const;
  return [{ id: 'fewer-votes', subject: {}, amounts }];
}

/**
 * Counts a node's Corosync links. Unreachable peers are ignored, because a node that is down does not indicate a
 * network fault.
 */
function linkReserves(world: World, node: string): Reserve[] {
  const links = linkViews(world, node);
  const peers = links.filter(({ isConnected }) => isConnected).map(({ peerNodeId }) => peerNodeId);
  if (peers.length === 0) return [];
  const configured = new Set(links.map(({ linkNumber }) => linkNumber)).size;
  const working = Math.min(...peers.map((peer) => peers.filter((other) => other === peer).length));
  return [{ id: 'fewer-links', subject: {}, amounts: [configured, working] }];
}

/** Counts each guest's replicas. One that is being copied again counts as working. */
function replicaReserves(world: World, node: string): Reserve[] {
  const jobs = localJobs(world, node);
  return [...new Set(jobs.map(({ job }) => job.guest))].map((vmid) => {
    const enabled = jobs.filter(({ job }) => job.guest === vmid && !job.isDisabled);
    const copied = enabled.filter(({ job, state }) => state.pid || hasDiskOn(world, job.target, vmid));
    return { id: 'fewer-replicas', subject: { vmid }, amounts: [enabled.length, copied.length] };
  });
}

function cephReserves(world: World, node: string): Reserve[] {
  return (cephClusterOf(world, node)?.pools ?? []).map(({ name, size }) => ({
    id: 'fewer-copies',
    subject: { pool: name },
    amounts: [size, copiesOfWrites(world, node, name)],
  }));
}

/** Measures all redundancy in the cluster. If nodes disagree about a figure, the highest counts. */
function reservesOf(world: World): ReadonlyMap<string, Reserve> {
  const all = [poolReserves, voteReserves, linkReserves, replicaReserves, cephReserves]
    .flatMap((measure) => nodesOf(world).flatMap((node) => measure(world, node)))
    .sort((one, other) => one.amounts[1] - other.amounts[1]);
  return new Map(all.map((reserve) => [JSON.stringify([reserve.id, reserve.subject]), reserve]));
}

/** Returns a harm for each redundancy figure that is lower in `world` than at the start. */
export function lostRedundancy(start: World, world: World, { sentences }: Wording): PossibleHarm[] {
  const before = reservesOf(start);
  return [...reservesOf(world)].flatMap(([key, { id, subject, amounts }]) =>
    amounts.flatMap((amount, index) => {
      const paused = id === 'fewer-replicas' ? pausedJobCount(world, String(subject.vmid)) : 0;
      if (amount + paused >= (before.get(key)?.amounts[index] ?? amount)) return [];
      return {
        id,
        text: fillPlaceholders(sentences[`harm.${id}`] ?? id, subject),
        isMet: (other: World) => (reservesOf(other).get(key)?.amounts[index] ?? amount) <= amount,
        coveredBy: COVERED_BY[id],
      };
    }),
  );
}
