/** Read-only queries for the status that the corosync and QDevice tools show on one host. */
import { resolveName } from '../os/network/names.ts';
import {
  canReachQnetd,
  configuredNode,
  isUsable,
  localAddress,
  parseLinkKey,
  runningCorosyncOn,
} from './paths.ts';
import { QNETD_PORT } from './qdevice-requirements.ts';
import type { CorosyncProcess, QnetdClient } from './state.ts';
import { MTU_DISCOVERY_MS } from './timing.ts';
import type {
  CorosyncConfig,
  LinkView,
  QuorumFlag,
  QuorumMember,
  QuorumView,
  QuorumWorld,
  RingId,
} from './types.ts';
import { highestExpected, ownNode, totalVotes } from './votequorum.ts';

/** The MTU of an encrypted link on a 1500-byte network, and its initial value before path MTU discovery. */
const MTU = 1397;
const MTU_UNPROBED = 469;

function flagsOf(process: CorosyncProcess): QuorumFlag[] {
  const vq = process.votequorum;
  const flags: readonly (readonly [QuorumFlag, boolean])[] = [
    ['2Node', vq.twoNode],
    ['Quorate', vq.isQuorate],
    ['WaitForAll', vq.waitForAll],
    ['LastManStanding', vq.lastManStanding],
    ['AutoTieBreaker', vq.tieBreaker !== 'none'],
    ['Qdevice', ownNode(vq).isDeviceRegistered],
  ];
  return flags.flatMap(([flag, isSet]) => (isSet ? [flag] : []));
}

function memberView(process: CorosyncProcess, nodeId: number): QuorumMember {
  const node = process.votequorum.nodes[nodeId];
  const configured = configuredNode(process, nodeId);
  return {
    nodeId,
    name: configured?.name ?? '',
    addresses: configured?.addresses ?? {},
    votes: node?.votes ?? 0,
    isLocal: nodeId === process.nodeId,
    ...(node?.isDeviceRegistered
      ? { device: { isAlive: node.isDeviceAlive, hasVote: node.hasDeviceVote, masterWins: false } }
      : {}),
  };
}

/**
 * `corosync-quorumtool -s` of a host; undefined while corosync does not run or does not answer yet. While votes of a
 * new membership are exchanged the old one is shown, as the real tool does.
 */
export function quorumView(world: QuorumWorld, host: string): QuorumView | undefined {
  const process = runningCorosyncOn(world, host)?.process;
  if (!process) return undefined;
  const vq = process.votequorum;
  const own = ownNode(vq);
  const { ring, isQuorate } = process.shown;
  const members = ring.members.map((nodeId) => memberView(process, nodeId));
  return {
    nodeId: process.nodeId,
    ringId: { lowestNodeId: process.ring.lowestNodeId, counter: ring.counter },
    isQuorate,
    expectedVotes: own.expectedVotes,
    highestExpected: highestExpected(vq),
    totalVotes: totalVotes(vq),
    quorum: vq.quorum,
    isBlocked: !vq.isQuorate,
    flags: flagsOf(process),
    members,
    ...(members.some(({ device }) => device)
      ? {
          device: {
            votes: own.hasDeviceVote ? vq.deviceVotes : 0,
            configuredVotes: vq.deviceVotes,
            isRegistered: own.isDeviceRegistered,
          },
        }
      : {}),
  };
}

/** The membership that a host's corosync reports: the frequently used subset of `quorumView`. */
export interface ShownRing {
  readonly nodeId: number;
  readonly ringId: RingId;
  /** The members' node ids in ascending order. */
  readonly memberIds: readonly number[];
  readonly config: CorosyncConfig;
}

/** The membership a host shows; undefined while its corosync does not run or does not answer yet. */
export function shownRing(world: QuorumWorld, host: string): ShownRing | undefined {
  const process = runningCorosyncOn(world, host)?.process;
  if (!process) return undefined;
  const { nodeId, config, shown } = process;
  const ringId = { lowestNodeId: process.ring.lowestNodeId, counter: shown.ring.counter };
  return { nodeId, ringId, memberIds: shown.ring.members, config };
}

/**
 * Whether this host's corosync is forming a membership or still synchronising its members. No messages are delivered
 * meanwhile, whichever ring it reports.
 */
export function isRegrouping(world: QuorumWorld, host: string): boolean {
  const process = runningCorosyncOn(world, host)?.process;
  return process?.phase !== 'operational' || process.isSyncing;
}

/** A node's name in the running configuration; empty if the node is not listed. */
export function nodeName({ config }: ShownRing, nodeId: number): string {
  return config.nodes.find((node) => node.nodeId === nodeId)?.name ?? '';
}

/** Whether the host has quorum. False while corosync is not running. */
export function isQuorate(world: QuorumWorld, host: string): boolean {
  const process = world.quorum.corosync[host];
  return process?.isReady === true && process.shown.isQuorate;
}

/** The configuration the corosync of a host runs with; undefined while it does not run. */
export function corosyncConfig(world: QuorumWorld, host: string): CorosyncConfig | undefined {
  return runningCorosyncOn(world, host)?.process.config;
}

/** `corosync-cfgtool -n`: every link to every peer as this host sees it, by peer and link number. */
export function linkViews(world: QuorumWorld, host: string): LinkView[] {
  const own = runningCorosyncOn(world, host);
  if (!own) return [];
  return Object.entries(own.process.links)
    .map(([key, link]) => ({ ...parseLinkKey(key), link }))
    .sort((a, b) => a.peerNodeId - b.peerNodeId || a.linkNumber - b.linkNumber)
    .map(({ peerNodeId, linkNumber, link }) => ({
      linkNumber,
      peerNodeId,
      localAddress: localAddress(own, linkNumber) ?? '',
      peerAddress: configuredNode(own.process, peerNodeId)?.addresses[linkNumber] ?? '',
      isEnabled: true,
      isConnected: link.isUp,
      isUsable: isUsable(link),
      mtu: world.kernel.nowMs - link.upSinceMs < MTU_DISCOVERY_MS ? MTU_UNPROBED : MTU,
    }));
}

/** The data shown by `corosync-qdevice-tool -s`. */
export interface QdeviceView {
  readonly nodeId: number;
  readonly configVersion: number;
  readonly configuredNodeIds: readonly number[];
  readonly membershipNodeIds: readonly number[];
  readonly clusterName: string;
  readonly qnetdHost: string;
  readonly port: number;
  readonly algorithm: 'ffsplit' | 'lms';
  readonly tieBreaker?: string;
  readonly state: 'Connected' | 'Connecting' | 'Connect failed';
}

/** The status of a host's corosync-qdevice; undefined while it is not running. */
export function qdeviceView(world: QuorumWorld, host: string): QdeviceView | undefined {
  const qdevice = world.quorum.qdevices[host];
  const process = runningCorosyncOn(world, host)?.process;
  if (!qdevice || !process) return undefined;
  const { device, connection } = qdevice;
  const isSilent = !canReachQnetd(world, host, device.host);
  return {
    nodeId: process.nodeId,
    configVersion: process.config.configVersion,
    configuredNodeIds: process.config.nodes.map((node) => node.nodeId).sort((a, b) => a - b),
    membershipNodeIds: process.ring.members,
    clusterName: process.config.clusterName,
    qnetdHost: resolveName(world, host, device.host) ?? device.host,
    port: device.port ?? QNETD_PORT,
    algorithm: device.algorithm,
    tieBreaker: device.tieBreaker,
    state: connection === 'connected' ? 'Connected' : isSilent ? 'Connecting' : 'Connect failed',
  };
}

/** The data shown by `corosync-qnetd-tool`. */
export interface QnetdView {
  readonly port: number;
  readonly clusters: readonly {
    readonly name: string;
    readonly algorithm: 'ffsplit' | 'lms';
    readonly tieBreaker?: string;
    readonly keepsActivePartition?: boolean;
    /** The connected nodes, sorted by node id. */
    readonly clients: readonly QnetdClient[];
  }[];
}

/** The status of a host's corosync-qnetd; undefined while it is not running. */
export function qnetdView(world: QuorumWorld, host: string): QnetdView | undefined {
  const qnetd = world.quorum.qnetds[host];
  if (!qnetd) return undefined;
  const clusters = Object.entries(qnetd.clusters).map(
    ([name, { algorithm, clients, tieBreaker, keepsActivePartition }]) => ({
      name,
      tieBreaker,
      keepsActivePartition,
      algorithm,
      clients: Object.values(clients),
    }),
  );
  return { port: QNETD_PORT, clusters };
}
