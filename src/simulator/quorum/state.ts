/** The state of all corosync, corosync-qdevice and qnetd processes in the World. */
import type { CorosyncConfig, DeviceConfig, RingId } from './config-types.ts';

export interface QuorumState {
  /** Host → its corosync process; absent while corosync is not running. */
  corosync: Record<string, CorosyncProcess>;
  /** Host → highest ring counter it knows (`/var/lib/corosync/ringid_N`): survives restarts and power loss. */
  ringCounters: Record<string, number>;
  /** Host → its corosync-qdevice process. */
  qdevices: Record<string, QdeviceProcess>;
  /** Host → its corosync-qnetd process. */
  qnetds: Record<string, QnetdProcess>;
}

/** A Totem ring: its id and the members that pass the token to each other. */
export interface Ring extends RingId {
  /** Node ids in ascending order. */
  readonly members: readonly number[];
}

export function isSameRing(a: Ring, b: Ring): boolean {
  return a.counter === b.counter && a.lowestNodeId === b.lowestNodeId;
}

/** One knet link to one peer as this node sees it. */
export interface KnetLink {
  isUp: boolean;
  /** A change that is under way: the timer, and what `isUp` will be. */
  pending?: { readonly timerId: number; readonly isUp: boolean };
  upSinceMs: number;
  /**
   * True if knet missed that the link came up. Pings are answered, but no data is sent or accepted until knet rescans
   * its links. This is a rare race in knet 1.25; nothing in the simulator causes it.
   */
  isOverlooked?: boolean;
}

/** A node's voting status, as it is exchanged between members. */
export interface VoteNode {
  isMember: boolean;
  votes: number;
  expectedVotes: number;
  isQuorate: boolean;
  isWaitingForAll: boolean;
  isDeviceRegistered: boolean;
  isDeviceAlive: boolean;
  hasDeviceVote: boolean;
}

/** The votequorum state of one node. Each node counts votes independently. */
export interface Votequorum {
  readonly nodeId: number;
  /** The last known status of each node, including this one, by node id. */
  nodes: Record<number, VoteNode>;
  /** Votes the quorum device has by configuration. */
  deviceVotes: number;
  quorum: number;
  isQuorate: boolean;
  twoNode: boolean;
  readonly waitForAll: boolean;
  /**
   * Whether wait_for_all still withholds quorum because not all nodes have been seen. Sent to the other nodes as
   * `VoteNode.isWaitingForAll`.
   */
  isWaitingForAll: boolean;
  lastManStanding: boolean;
  readonly lastManStandingWindowMs: number;
  tieBreaker: TieBreaker;
  /** The lowest and highest member ids when this node was last quorate; absent until then. */
  lowestNodeId?: number;
  highestNodeId?: number;
  ringMembers: readonly number[];
  previousRingMembers: readonly number[];
}

export type TieBreaker = 'none' | 'lowest' | 'highest' | readonly number[];

export interface CorosyncProcess {
  readonly nodeId: number;
  readonly pid: number;
  config: CorosyncConfig;
  /** The cipher, hash and key in use. */
  authkey: string;
  /**
   * The result of comparing `config_version`, which happens once, in the first membership with other nodes. Absent
   * before that.
   */
  versionCheck?: 'passed' | 'outdated';
  /** Whether start-up has finished. That takes a few tenths of a second, during which the tools get no answer. */
  isReady: boolean;
  /**
   * `gather`: the nodes are negotiating a new membership. `commit`: they have agreed, and the commit token is
   * circulating.
   */
  phase: 'operational' | 'gather' | 'commit';
  ring: Ring;
  /** The lists in this node's join messages: all known node ids, and those considered failed, in ascending order. */
  procList: readonly number[];
  failedList: readonly number[];
  /** The nodes that have sent the same two lists since these last changed. */
  agreedWith: readonly number[];
  /** `peer node id:link number` → link. */
  links: Record<string, KnetLink>;
  /** The ids of pending timers. */
  tokenLateTimer?: number;
  tokenTimer?: number;
  consensus?: { readonly timerId: number; readonly atMs: number };
  mergeTimer?: number;
  lastManStandingTimer?: number;
  deviceTimer?: number;
  votequorum: Votequorum;
  /** Is the state of the new membership still being exchanged? */
  isSyncing: boolean;
  /** Whether the state exchange is waiting for the quorum device. */
  isWaitingForDevice: boolean;
  /** The state that the quorum service reports: the last membership whose exchange was completed. */
  shown: { ring: Ring; isQuorate: boolean };
  /** The members that have sent a leave message since the last membership. */
  leaving: readonly number[];
  /** The `seq` of the event that reported the token loss. Cleared when a new membership forms. */
  failureSeq?: number;
  /** The `seq` of the latest `quorum.membership` event. */
  membershipSeq?: number;
  /** How often each node joined since this process started. */
  joinCounts: Record<number, number>;
}

export interface QdeviceProcess {
  readonly pid: number;
  readonly device: DeviceConfig;
  isRegistered: boolean;
  connection: 'connecting' | 'connected' | 'failed';
  /** Source port of the connection. */
  port: number;
  /** The counter of the latest ring that the device knows. Votequorum accepts no vote for an outdated ring. */
  ringCounter: number;
  connectTimer?: number;
  /** The time of the first failed connection attempt. */
  attemptedAtMs: number;
  /** Whether packets to qnetd are dropped, as opposed to refused. */
  isUnanswered: boolean;
  /** The timer for the heartbeat timeout. It runs while qnetd does not answer. */
  echoTimer?: number;
}

/** The answer of qnetd to a node: vote granted (`ack`), denied (`nack`) or not decided yet (`wait`). */
export type Ballot = 'ack' | 'nack' | 'wait';

/** One node as qnetd knows it. */
export interface QnetdClient {
  readonly host: string;
  readonly nodeId: number;
  readonly address: string;
  readonly port: number;
  configVersion: number;
  configuredNodeIds: readonly number[];
  ring: Ring;
  /** The last answer sent to the client; absent before the first. */
  vote?: Ballot;
  /** Whether that answer was unsolicited, and the client has sent no request since. */
  isVotePushed: boolean;
  /** The arrival time of the last answer, used to keep answers in order. */
  answeredAtMs: number;
  /** The last lms decision. While it is absent, lms treats the client as newly joined. */
  decided?: 'ack' | 'nack';
  /** The timer that repeats the decision after lms has answered `wait`. */
  retryTimer?: number;
  /** The timer that drops the client. It runs while the client is unreachable. */
  silenceTimer?: number;
}

export interface QnetdCluster extends Pick<DeviceConfig, 'tieBreaker' | 'keepsActivePartition'> {
  readonly algorithm: DeviceConfig['algorithm'];
  /** The connected nodes, by node id. */
  clients: Record<number, QnetdClient>;
  /** Members of the partition that has the vote (ffsplit). */
  quoratePartition: readonly number[];
}

interface QnetdProcess {
  readonly pid: number;
  /** The certificate authority whose certificates the daemon loaded when it started. */
  readonly authority: string;
  /** The clusters with connected nodes, by name. */
  clusters: Record<string, QnetdCluster>;
}

export function emptyQuorumState(): QuorumState {
  return { corosync: {}, ringCounters: {}, qdevices: {}, qnetds: {} };
}
