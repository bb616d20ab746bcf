/**
 * Computes who has quorum after a network split, once all messages have arrived. Uses the rules of votequorum and
 * qnetd, without a World or timers.
 */
import { ffsplitWinner, lmsBallot } from './qnetd-algorithms.ts';
import type { QnetdClient, QnetdCluster } from './state.ts';
import type { CorosyncConfig, DeviceConfig } from './types.ts';
import { startVotequorum } from './vote-settings.ts';
import {
  enterRing,
  highestExpected,
  nodeInfo,
  ownNode,
  recalculate,
  receiveNodeInfo,
  setExpected,
  totalVotes,
} from './votequorum.ts';

/** A cluster and its division into partitions. Nodes are given by ID. */
export interface Split {
  /** Votes of the nodes with IDs 1, 2, … */
  readonly votes: readonly number[];
  /** The partitions: groups of running nodes that reach each other. No group is empty. */
  readonly groups: readonly (readonly number[])[];
  readonly hasDevice: boolean;
  /** Nodes that reach a running qnetd. */
  readonly deviceClients: readonly number[];
  /** The partition that qnetd chose before this split. ffsplit prefers it in a tie. */
  readonly previous: readonly number[];
  /** Isolated nodes on which `pvecm expected 1` was run. */
  readonly forced: readonly number[];
  /** Whether corosync.conf has `two_node: 1`. */
  readonly twoNode?: boolean;
}

/** The vote count as one node sees it. */
export interface Tally {
  readonly members: readonly number[];
  readonly total: number;
  /** The QDevice's share of `total`. */
  readonly fromDevice: number;
  readonly expected: number;
  readonly quorum: number;
  readonly isQuorate: boolean;
}

/** The outcome of a split. `expected` and `quorum` are those of the complete cluster. */
export interface SteadyState {
  readonly expected: number;
  readonly quorum: number;
  readonly deviceVotes: number;
  readonly algorithm: DeviceConfig['algorithm'] | undefined;
  /** The partition that qnetd votes for. */
  readonly chosen: readonly number[];
  /** Each running node's own count, by node ID. */
  readonly tallies: ReadonlyMap<number, Tally>;
}

/** The configuration that `pvecm` writes for these nodes. */
function configOf({ votes, hasDevice, twoNode = false }: Split): CorosyncConfig {
  const device: DeviceConfig =
    votes.length % 2 === 0
      ? { host: '', tls: 'on', algorithm: 'ffsplit', votes: 1 }
      : { host: '', tls: 'on', algorithm: 'lms' };
  const nodes = votes.map((count, at) => ({ name: '', nodeId: at + 1, votes: count, addresses: {} }));
  return {
    clusterName: '',
    configVersion: 1,
    linkNumbers: [0],
    nodes,
    twoNode,
    ...(hasDevice ? { device } : {}),
  };
}

function chosenByDevice({ device, nodes }: CorosyncConfig, split: Split): readonly number[] {
  if (!device) return [];
  const client = (nodeId: number, members: readonly number[]): QnetdClient => ({
    host: '',
    address: '',
    port: 0,
    configVersion: 1,
    isVotePushed: false,
    answeredAtMs: 0,
    decided: 'ack',
    nodeId,
    configuredNodeIds: nodes.map((node) => node.nodeId),
    ring: { counter: 1, lowestNodeId: Math.min(...members), members },
  });
  const clients = split.groups.flatMap((members) =>
    members.filter((id) => split.deviceClients.includes(id)).map((id) => client(id, members)),
  );
  const cluster: QnetdCluster = {
    algorithm: device.algorithm,
    clients: Object.fromEntries(clients.map((one) => [one.nodeId, one])),
    quoratePartition: split.previous,
  };
  if (device.algorithm === 'ffsplit') return ffsplitWinner(cluster);
  return clients.find((one) => lmsBallot(cluster, one) === 'ack')?.ring.members ?? [];
}

/** One node's votequorum while the cluster is complete. */
function votequorumBeforeSplit(config: CorosyncConfig, nodeId: number) {
  const vq = startVotequorum(config, nodeId);
  for (const node of config.nodes) receiveNodeInfo(vq, nodeInfo(startVotequorum(config, node.nodeId)));
  return vq;
}

export function steadyState(split: Split): SteadyState {
  const config = configOf(split);
  const chosen = chosenByDevice(config, split);
  const tally = (nodeId: number, members: readonly number[]): Tally => {
    const vq = votequorumBeforeSplit(config, nodeId);
    const hasDeviceVote = chosen.includes(nodeId) && split.deviceClients.includes(nodeId);
    ownNode(vq).hasDeviceVote = hasDeviceVote;
    enterRing(
      vq,
      config.nodes.map((node) => node.nodeId),
    );
    enterRing(vq, members);
    recalculate(vq, false);
    if (split.forced.includes(nodeId)) setExpected(vq, 1);
    return {
      members,
      total: totalVotes(vq),
      fromDevice: hasDeviceVote ? vq.deviceVotes : 0,
      expected: highestExpected(vq),
      quorum: vq.quorum,
      isQuorate: vq.isQuorate,
    };
  };
  const complete = votequorumBeforeSplit(config, 1);
  return {
    expected: highestExpected(complete),
    quorum: complete.quorum,
    deviceVotes: complete.deviceVotes,
    algorithm: config.device?.algorithm,
    chosen,
    tallies: new Map(
      split.groups.flatMap((members) => members.map((id) => [id, tally(id, members)] as const)),
    ),
  };
}
