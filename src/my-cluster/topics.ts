/**
 * The topics on which the verdict about a cluster depends. Each counts as read only if the pasted output covers it
 * completely.
 */

export const CLUSTER_TOPICS = [
  /** The whole `corosync.conf`: nodes, links and the `quorum` section. */
  'corosync',
  /** The present votes, from `pvecm status`. */
  'quorum',
  /** Which guests are HA resources. */
  'haResources',
  /** The state of the HA services and resources, from `ha-manager status`. */
  'haStatus',
  /** `rules.cfg`, or `groups.cfg` before Proxmox VE 9. */
  'haRules',
  'storages',
  /** Which replication jobs exist in the whole cluster. */
  'replication',
  'backups',
  /** Health, monitors, OSDs with their nodes, and pools. */
  'ceph',
] as const;

export const NODE_TOPICS = [
  /** The node's VMs and containers. */
  'guests',
  /** `zpool status` for all of the node's pools. */
  'pools',
  /** How full the node's pools are. */
  'poolUsage',
  /** `pvesr status`, which lists only the node's own jobs. */
  'replicationStatus',
  'network',
  'memory',
] as const;

export type ClusterTopic = (typeof CLUSTER_TOPICS)[number];
export type NodeTopic = (typeof NODE_TOPICS)[number];
export type Topic = ClusterTopic | NodeTopic;

/** Whether an inventory or a node lists the topic as read. */
export function isRead<T extends Topic>({ read }: { readonly read?: readonly T[] }, topic: T): boolean {
  return read?.includes(topic) ?? false;
}
