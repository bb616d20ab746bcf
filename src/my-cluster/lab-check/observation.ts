/** Describes whether and how a check can be judged from pasted output. */
import type { Inventory, Node } from '../inventory.ts';
import { type ClusterTopic, isRead, type NodeTopic } from '../topics.ts';

/** Why a check cannot be judged. */
export type Blind =
  /** The output of this command is missing, or was not understood. */
  | { readonly kind: 'output'; readonly command: string; readonly node?: string }
  /** The node is not in the cluster, so `COLLECT_COMMAND` does not reach it. */
  | { readonly kind: 'stranger'; readonly node: string }
  /** A node is offline or HA is not working, so the simulated copy would not stay in the pasted state. */
  | { readonly kind: 'failure' }
  /** `COLLECT_COMMAND` never prints this information. */
  | { readonly kind: 'never' };

/**
 * How a check is judged. `copy`: everything it needs was read, so it is evaluated on the simulated copy of the
 * cluster. A boolean: the result, taken directly from the output because the copy does not reproduce that state, such
 * as a failed replication run. Otherwise: the reason why it cannot be judged.
 */
export type CheckObservation = 'copy' | boolean | Blind;

const COMMANDS = {
  corosync: 'cat /etc/pve/corosync.conf',
  quorum: 'pvecm status',
  haResources: 'cat /etc/pve/ha/resources.cfg',
  haStatus: 'ha-manager status',
  storages: 'cat /etc/pve/storage.cfg',
  replication: 'cat /etc/pve/replication.cfg',
  guests: 'qm list; pct list',
  pools: 'zpool status',
  replicationStatus: 'pvesr status',
} as const satisfies Partial<Record<ClusterTopic | NodeTopic, string>>;

type Needed = keyof typeof COMMANDS;

export const NEVER_OBSERVABLE: Blind = { kind: 'never' };

export const missingOutput = (topic: Needed, node?: string): Blind => ({
  kind: 'output',
  command: COMMANDS[topic],
  ...(node === undefined ? {} : { node }),
});

export function missingClusterOutput(
  inventory: Inventory,
  ...topics: (Needed & ClusterTopic)[]
): Blind | undefined {
  const topic = topics.find((each) => !isRead(inventory, each));
  return topic && missingOutput(topic);
}

export function missingNodeOutput(node: Node, topic: Needed & NodeTopic): Blind | undefined {
  return isRead(node, topic) ? undefined : missingOutput(topic, node.name);
}

/** Calls `observe` with the named node, or returns the reason why the pasted output does not contain that node. */
export function withNode(
  inventory: Inventory,
  name: string,
  observe: (node: Node) => CheckObservation,
): CheckObservation {
  const node = inventory.nodes.find((each) => each.name === name && !each.isAssumed);
  return node
    ? observe(node)
    : (missingClusterOutput(inventory, 'corosync') ?? { kind: 'stranger', node: name });
}
