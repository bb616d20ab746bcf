/** Small inventories and failure rows, and findings written as one line each. */
import { type Assumptions, defaultAssumptions } from '#my-cluster/assumptions.ts';
import type { Guest, Inventory, Pool, Replica, Uplink, Vdev } from '#my-cluster/inventory.ts';
import type { Failure, Impact, Outcome, Row } from '#my-cluster/report/types.ts';
import { RISK_KINDS } from '#my-cluster/risks/codes.ts';
import { type ClusterIndex, type Finding, indexCluster } from '#my-cluster/risks/finding.ts';
import { CLUSTER_TOPICS } from '#my-cluster/topics.ts';
import { guestOf, nodesOf } from '../remedies/support.ts';

export { guestOf, nodesOf };

export type Facts = Partial<Inventory> & { readonly assumed?: Partial<Assumptions> };

/** A sound cluster of the nodes a, b and c with two links and no guests, changed by `facts`. */
export function clusterWith({ assumed, ...facts }: Facts = {}): ClusterIndex {
  const inventory: Inventory = {
    name: 'test',
    nodes: nodesOf({}, {}, {}),
    links: 2,
    hasQdevice: false,
    read: [...CLUSTER_TOPICS],
    pools: [],
    storages: [
      { id: 'zfs', kind: 'zfs', type: 'zfspool', pool: 'tank' },
      { id: 'rbd', kind: 'ceph', type: 'rbd', pool: 'vms' },
      { id: 'local', kind: 'local', type: 'dir' },
      { id: 'nas', kind: 'external', type: 'nfs', server: '10.0.0.50' },
    ],
    guests: [],
    ...facts,
  };
  return indexCluster({ inventory, assumptions: { ...defaultAssumptions(inventory), ...assumed } });
}

/** The facts of a cluster whose only guest is the HA VM 100 on node a, with its disk on the NAS. */
export function withGuest(more: Partial<Guest> = {}): { guests: Guest[] } {
  return { guests: [guestOf(100, { storages: ['nas'], ...more })] };
}

export function replicaOn(node: string, more: Partial<Replica> = {}): Replica {
  return { node, schedule: '*/5', state: 'ok', ...more };
}

/** A node rule named `pin`, from the priority of each node. */
export function ruleOf(priorities: Record<string, number>, isStrict = false): NonNullable<Guest['rule']> {
  const nodes = Object.entries(priorities).map(([name, priority]) => ({ name, priority }));
  return { id: 'pin', nodes, isStrict };
}

export function uplinkOf(name: string, more: Partial<Uplink> = {}): Uplink {
  return { name, ports: [name], links: [], bridges: [], storages: [], ...more };
}

/** One disk, or a mirror of several. A name that ends in `!` is a failed disk. */
export function vdevOf(vdevClass: Vdev['class'], ...names: string[]): Vdev {
  const disks = names.map((name) => ({ name: name.replace('!', ''), isFailed: name.endsWith('!') }));
  return { class: vdevClass, type: names.length > 1 ? 'mirror' : 'disk', disks };
}

export function poolOf(more: Partial<Pool> = {}): Pool {
  return { name: 'tank', node: 'a', vdevs: [vdevOf('data', 'sda', 'sdb')], ...more };
}

/** By default node a fails and the quorum holds. `outcome` is that of guest 100. */
export function rowOf(failure: Partial<Failure> = {}, impact: Partial<Impact> = {}, outcome?: Outcome): Row {
  const unharmed = { withoutQuorum: [], fenced: [], wasMaster: false, pools: [], cutOff: [], storages: [] };
  return {
    failure: { id: 'row', kind: 'node', node: 'a', ...failure },
    impact: { quorum: 'holds', ...unharmed, ...impact },
    guests: outcome ? [{ id: 100, outcome }] : [],
    unseen: [],
  };
}

/** Writes each distinct finding as `severity code [guest] [node] [name] [(assumed)]`. */
export function linesOf(findings: readonly Finding[]): string[] {
  const lines = findings.map(({ code, severity = RISK_KINDS[code].severity, guest, node, name, isAssumed }) =>
    [severity, code, guest, node, name, isAssumed && '(assumed)'].filter(Boolean).join(' '),
  );
  return [...new Set(lines)];
}

/** A title, the cluster, and the findings that it must have. */
export type Case = [string, Facts, string[]];
