/**
 * Computes for the picture questions which nodes have quorum after a fault, and where the course's example VM, "the
 * shop", ends up running. A node's "fate" is its outcome. Nodes are identified by their IDs, from 1.
 */
import { majorityOf } from '#simulator/quorum/votequorum.ts';

export interface Network {
  /** The number of nodes, including those that are off. */
  readonly nodes: number;
  /** The running nodes, grouped into network partitions. */
  readonly groups: readonly (readonly number[])[];
  /** The nodes that reach a running QDevice. Undefined if the cluster has none. */
  readonly deviceClients: readonly number[] | undefined;
}

/** The votes as one node counts them. A node that is off has none. */
type Tally = Readonly<Record<'votes' | 'total' | 'needed', number>>;

export const nodeName = (node: number): string => `PMX${node}`;
export const nodeIds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

/** The partitions that qualify for the QDevice's vote. The first contains the lowest node ID, and gets the vote. */
export function contenders({ nodes, groups, deviceClients }: Network): readonly (readonly number[])[] {
  return groups
    .filter((group) => group.length * 2 >= nodes && group.some((node) => deviceClients?.includes(node)))
    .toSorted((a, b) => Math.min(...a) - Math.min(...b));
}

export function hasDeviceVote(network: Network, node: number): boolean {
  return Boolean(network.deviceClients?.includes(node) && contenders(network)[0]?.includes(node));
}

export function tallyOf(network: Network, node: number): Tally {
  const total = network.nodes + Number(network.deviceClients !== undefined);
  const members = network.groups.find((group) => group.includes(node))?.length ?? 0;
  return { votes: members + Number(hasDeviceVote(network, node)), total, needed: majorityOf(total) };
}

export function hasQuorum(network: Network, node: number): boolean {
  const { votes, needed } = tallyOf(network, node);
  return votes >= needed;
}

export interface Situation extends Network {
  /** The nodes that customers can reach. */
  readonly onLan: readonly number[];
  /** The node on which the shop ran before the fault. */
  readonly shop: number;
  readonly ha: boolean;
  /** Whether the other nodes have a replica. */
  readonly replica: boolean;
  /** Of three nodes, the one that the HA rule prefers after the shop's own. */
  readonly next?: number | undefined;
}

/** The outcomes for the shop's own node. `reset`: it fences itself. `keepsBlocked`: the shop runs on without quorum. */
type HomeFate = 'dead' | 'reset' | 'unreachable' | 'keeps' | 'keepsBlocked';
type NodeFate = HomeFate | 'notNeeded' | 'noQuorum' | 'noHa' | 'noReplica' | 'outranked' | 'takesOver';

export function fateOf(situation: Situation, node: number): NodeFate {
  const { shop, ha, next } = situation;
  const isQuorate = hasQuorum(situation, node);
  if (!situation.groups.some((group) => group.includes(node))) return 'dead';
  if (node === shop) {
    if (ha && !isQuorate) return 'reset';
    if (!situation.onLan.includes(node)) return 'unreachable';
    return isQuorate ? 'keeps' : 'keepsBlocked';
  }
  if (!['dead', 'reset'].includes(fateOf(situation, shop))) return 'notNeeded';
  if (!isQuorate) return 'noQuorum';
  if (!ha) return 'noHa';
  if (!situation.replica) return 'noReplica';
  if (next !== undefined && next !== node) return 'outranked';
  return situation.onLan.includes(node) ? 'takesOver' : 'unreachable';
}

/** The node that serves the customers in the end, if any. */
export function hostOf(situation: Situation): number | undefined {
  return nodeIds(situation.nodes).find((node) =>
    ['keeps', 'keepsBlocked', 'takesOver'].includes(fateOf(situation, node)),
  );
}

/** The node whose outcome the explanation describes: the failover target if one matters, or else the shop's own node. */
export function deciderOf(situation: Situation): number {
  const { shop, next } = situation;
  const fate = fateOf(situation, shop);
  const heirs = situation.groups.flat().filter((node) => node !== shop);
  const heir = heirs.find((node) => node === next) ?? heirs[0] ?? shop;
  return fate === 'dead' || (fate === 'reset' && hasQuorum(situation, heir)) ? heir : shop;
}

/** For each outcome, the id of the picture question whose lesson explains it. */
const EXPLAINED_WITH: Readonly<Partial<Record<NodeFate, string>>> = {
  noQuorum: 'M7-P4',
  noReplica: 'M7-P2',
  noHa: 'M7-P1',
  reset: 'M8-P1',
  takesOver: 'M8-P1',
  unreachable: 'M7-P5',
};

/** Undefined if the shop simply keeps running. */
export const explainedWith = (situation: Situation): string | undefined =>
  EXPLAINED_WITH[fateOf(situation, deciderOf(situation))];
