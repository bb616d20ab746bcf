/** The states that close a ticket. They describe the symptom's absence, so any fix counts and none is given away. */
import { answeredSpans } from '../../simulator/guests/client-reach.ts';
import { guestConfig } from '../../simulator/guests/config.ts';
import { secondsAt } from '../../simulator/os/wall-clock.ts';
import { linkViews } from '../../simulator/quorum/views.ts';
import { localJobs } from '../../simulator/replication/due.ts';
import { isOn } from '../../simulator/zfs/pool/event-daemon.ts';
import { importedPools } from '../../simulator/zfs/pool-state.ts';
import type { Pool } from '../../simulator/zfs/types.ts';
import { poolLeaves } from '../../simulator/zfs/vdev-tree.ts';
import {
  answersOn,
  guestNode,
  hasDeviceVote,
  isPoolHealthy,
  isQuorate,
  isRunning,
  isStartedByHa,
  memberCount,
  runsOn,
  votes,
} from '../exercise/facts/cluster.ts';
import { availableBytes, hasPool, survivesAnyDisk } from '../exercise/facts/pools.ts';
import type { Evidence, Finding } from './drill.ts';

const GIB = 2 ** 30;

export function disksOf({ world }: Evidence, host: string, pool: Pool) {
  const leaves = poolLeaves(pool);
  return (world.hardware.hosts[host]?.disks ?? []).filter(({ device }) =>
    leaves.some((leaf) => isOn(world, host, leaf, device)),
  );
}

function isServing({ world, nodes, names, layout }: Evidence, vmid: string): boolean {
  const [host, second] = nodes.filter((node) => runsOn(world, node, vmid));
  const span = answeredSpans(world, vmid).at(-1);
  if (!host || second || !span || span.untilAtMs !== undefined) return false;
  if (guestNode(world, host, vmid) !== host) return false;
  return !layout.hasHa || vmid !== names.vm || isStartedByHa(world, host, host, `vm:${vmid}`);
}

export const guestsRun: Finding = {
  text: { de: 'Alle VMs sind in Betrieb und erreichbar.', en: 'All VMs are in service and reachable.' },
  holds: (evidence) => evidence.vmids.every((vmid) => isServing(evidence, vmid)),
};

export const guestManageable: Finding = {
  text: {
    de: 'VM {vm} lässt sich wieder ohne Umwege starten, stoppen und ändern.',
    en: 'VM {vm} can be started, stopped and changed in the normal way again.',
  },
  holds: ({ world, nodes, names }) =>
    nodes.some((node) => {
      const config = guestConfig(world, node, 'qemu', names.vm);
      return config !== undefined && config.lock === undefined && isQuorate(world, node);
    }),
};

export const clusterComplete: Finding = {
  text: {
    de: 'Alle Nodes sind im Cluster online und haben Quorum.',
    en: 'All nodes are online in the cluster and have quorum.',
  },
  holds: ({ world, nodes }) =>
    nodes.every(
      (node) =>
        isQuorate(world, node) &&
        memberCount(world, node) === nodes.length &&
        isRunning(world, node, 'pve-cluster'),
    ),
};

export const threeVotes: Finding = {
  text: { de: 'Beide Nodes zählen drei Stimmen.', en: 'Both nodes count three votes.' },
  holds: ({ world, nodes }) =>
    nodes.every((node) => hasDeviceVote(world, node) && votes(world, node)?.total === 3),
};

export const survivesSwitch: Finding = {
  text: {
    de: 'Der Cluster übersteht den Ausfall eines beliebigen Switches.',
    en: 'The cluster can survive the loss of any one switch.',
  },
  holds: ({ world, nodes }) =>
    nodes.every((node) => {
      const nics = world.hardware.hosts[node]?.nics ?? [];
      const paths = linkViews(world, node)
        .filter(({ isConnected }) => isConnected)
        .map((link) => ({
          ...link,
          network: nics.find((nic) => nic.address === link.localAddress)?.network,
        }));
      const redundant = paths.filter((one) =>
        paths.some((other) => other.peerNodeId === one.peerNodeId && other.network !== one.network),
      );
      return new Set(redundant.map(({ peerNodeId }) => peerNodeId)).size === nodes.length - 1;
    }),
};

export const guestMoved: Finding = {
  text: { de: 'VM {vm} läuft auf {b}.', en: 'VM {vm} is running on {b}.' },
  holds: (evidence) =>
    answersOn(evidence.world, evidence.names.b, evidence.names.vm) && isServing(evidence, evidence.names.vm),
};

export const replicates: Finding = {
  text: {
    de: 'Der Replikationsjob von VM {vm} ist aktiv und wieder erfolgreich gelaufen.',
    en: 'The replication job of VM {vm} is enabled and has succeeded again.',
  },
  holds: ({ world, nodes, names, startMs }) =>
    nodes
      .flatMap((node) => localJobs(world, node))
      .some(
        ({ job, state }) =>
          job.guest === names.vm &&
          !job.isDisabled &&
          state.fail_count === 0 &&
          state.last_sync >= secondsAt(world, startMs),
      ),
};

export const poolsRedundant: Finding = {
  text: {
    de: 'Jeder Pool auf {a} ist `ONLINE` und übersteht den Ausfall einer beliebigen Disk.',
    en: 'Every pool on {a} is `ONLINE` and can survive the loss of any one disk.',
  },
  holds(evidence) {
    const { world, names } = evidence;
    const isSound = (pool: Pool) =>
      isPoolHealthy(world, names.a, pool.name) &&
      survivesAnyDisk(world, names.a, pool.name) &&
      pool.scan?.state !== 'running' &&
      disksOf(evidence, names.a, pool).every((disk) => !disk.readErrorPercent && !disk.isPulled);
    return hasPool(world, names.a, names.pool) && importedPools(world, names.a).every(isSound);
  },
};

export const hasSpace: Finding = {
  text: {
    de: 'Auf {a} sind im Storage `{storage}` mindestens 50 GiB frei.',
    en: 'Storage `{storage}` has at least 50 GiB free on {a}.',
  },
  holds: ({ world, names }) => availableBytes(world, names.a, names.pool) >= 50 * GIB,
};
