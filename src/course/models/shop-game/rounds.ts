/** What the simulator reports for a move of the game, as plain data. */
import type { Challenge, NodeName } from './game.ts';

/** After each move, so much time passes. A customer comes every minute. */
export const ROUND_S = 600;
export const SAMPLE_S = 15;
export const CUSTOMER_S = 60;

export interface NodeView {
  readonly state: 'on' | 'off' | 'blocked' | 'fenced';
  /** Absent if the shop is on the other node. `stuck` runs but does not answer. */
  readonly shop?: 'open' | 'booting' | 'stuck' | 'stopped' | undefined;
  /** The numbers of the orders on the node's disks. */
  readonly orders: readonly number[];
  /** When the last replication run to this node began. */
  readonly syncedMs: number;
}

export interface Snapshot {
  readonly nodes: Readonly<Record<NodeName, NodeView>>;
  /** The node that the shop's configuration names. */
  readonly owner: NodeName;
  /** When each order was confirmed. The first has the number 1. */
  readonly confirmedMs: readonly number[];
  readonly turnedAway: number;
  /** The orders that the shop lacked when it was last open, but that the other node's disks still hold. */
  readonly missing: readonly number[];
  /** The orders that no disk holds any more. */
  readonly lost: readonly number[];
}

/** Why the shop is open or closed at the end of a round. Each has its sentence and its lesson. */
export const REASONS = {
  start: 'dual-node/architecture',
  mirror: 'zfs/basics',
  bond: 'dual-node/networks',
  link: 'dual-node/networks',
  twoVotes: 'dual-node/qdevice',
  thirdVote: 'dual-node/qdevice',
  tie: 'dual-node/qdevice',
  notFenced: 'clustering/quorum',
  replicaAges: 'dual-node/replication',
  replicaGone: 'dual-node/replication',
  newDisk: 'how-to/replace-data-disk',
  twoNode: 'dual-node/qdevice',
  splitBrain: 'dual-node/qdevice',
  splitOver: 'clustering/quorum',
  notNeeded: 'dual-node/architecture',
  repaired: 'dual-node/architecture',
  overwritten: 'how-to/after-failover',
  reopened: 'live-demo/failure',
  failover: 'live-demo/failure',
  fenced: 'live-demo/failure',
  diverged: 'clustering/quorum',
  disks: 'zfs/basics',
  gaveUp: 'how-to/start-from-replica',
  emptyDisk: 'zfs/basics',
  lan: 'dual-node/networks',
  reset: 'dual-node/qdevice',
  noQuorum: 'clustering/quorum',
  allOff: 'stages/three-stages',
  noHa: 'dual-node/configuring-ha',
  noReplica: 'dual-node/replication',
  haError: 'how-to/clear-ha-error',
  notStarted: 'dual-node/configuring-ha',
  starting: 'live-demo/failure',
} as const;
export type Reason = keyof typeof REASONS;

export interface Round {
  /** The moment before the move, and then one for every `SAMPLE_S`. Empty before the first move. */
  readonly snapshots: readonly Snapshot[];
  readonly end: Snapshot;
  /** How long the shop was closed in this round. */
  readonly closedS: number;
  readonly reason: Reason;
  /** The node that the reason is about. */
  readonly node: NodeName;
  /** A second sentence: why a failover was slow, or what has become of the shop's data. */
  readonly note?: 'master' | 'overwritten' | 'onlyReplica' | 'onlyBackup' | undefined;
  /** The challenges that this move or an earlier one has won. */
  readonly won: readonly Challenge[];
}

/** The node on which customers reach the shop. */
export const openNodeOf = ({ nodes }: Snapshot): NodeName | undefined =>
  nodes.PMX1.shop === 'open' ? 'PMX1' : nodes.PMX2.shop === 'open' ? 'PMX2' : undefined;

export const isOpenTwice = ({ nodes }: Snapshot): boolean =>
  nodes.PMX1.shop === 'open' && nodes.PMX2.shop === 'open';

export const otherNode = (node: NodeName): NodeName => (node === 'PMX1' ? 'PMX2' : 'PMX1');
