/** Who has quorum once a fault has settled, and what that means for the shop. Nodes are given by their IDs. */
import { majorityOf } from '../../../simulator/quorum/votequorum.ts';

export interface Network {
  /** The number of nodes, including those that are off. */
  readonly nodes: number;
  /** The running nodes, in groups that hear each other. */
  readonly groups: readonly (readonly number[])[];
  /** The nodes that reach a running QDevice. Undefined if the cluster has none. */
  readonly deviceClients: readonly number[] | undefined;
}

/** The votes as one node counts them. A node that is off has none. */
type Tally = Readonly<Record<'votes' | 'total' | 'needed', number>>;

export const nodeName = (node: number): string => `PMX${node}`;
export const nodeIds = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

/** The groups that could get the QDevice's vote. The first has the lowest ID, and gets it. */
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

/** The node whose fate explains the shop's. */
export function deciderOf(situation: Situation): number {
  const { shop, next } = situation;
  const fate = fateOf(situation, shop);
  const heirs = situation.groups.flat().filter((node) => node !== shop);
  const heir = heirs.find((node) => node === next) ?? heirs[0] ?? shop;
  return fate === 'dead' || (fate === 'reset' && hasQuorum(situation, heir)) ? heir : shop;
}

/** The entries whose lessons teach the votes, replication, HA, fencing and the networks. */
const EXPLAINED_WITH: Readonly<Partial<Record<NodeFate, string>>> = {
  noQuorum: 'M7-P4',
  noReplica: 'M7-P2',
  noHa: 'M7-P1',
  reset: 'M8-P1',
  takesOver: 'M8-P1',
  unreachable: 'M7-P5',
};

/** The id of the entry whose lesson explains the shop's fate, unless the shop simply runs on. */
export const explainedWith = (situation: Situation): string | undefined =>
  EXPLAINED_WITH[fateOf(situation, deciderOf(situation))];
