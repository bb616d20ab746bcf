/** A node of the inventory, with its network. */
import * as z from 'zod/mini';
import { integer, list, name } from '#course/start/cluster-schema.ts';
import { LIMITS } from '../limits.ts';
import { NODE_TOPICS } from '../topics.ts';
import { address, cpus, flag, mebibytes, percent, vlan } from './values.ts';

/** A physical port or a bond, with everything that runs over it, including its VLANs and bridges. */
export const uplink = z.object({
  name,
  /** The physical ports: one, or several for a bond. */
  ports: list(name, 16),
  /** Corosync links, as indices into the node's `addresses`. */
  links: list(integer(0, 7), 8),
  bridges: list(name, 256),
  /** The Ceph and external storages that the node reaches through this uplink. */
  storages: list(name, LIMITS.guests),
  reachesQdevice: flag,
  /** A bond that spreads packets over its ports without LACP. */
  isBalancing: flag,
  /** The ports lead straight to one other node each. They are empty if a routing daemon chooses them. */
  isMesh: flag,
});

export const HA_UNITS = ['pve-ha-lrm', 'pve-ha-crm', 'watchdog-mux'] as const;

export const node = z.object({
  name,
  id: integer(1, 2 ** 32 - 1),
  votes: integer(0, 1000),
  addresses: list(address, 8),
  isAssumed: flag,
  isOffline: flag,
  /** Only an old timestamp of its LRM suggests that the node is offline. */
  isOfflineAssumed: flag,
  /** The node gets no vote from the QDevice, although another node does. */
  lacksQdevice: flag,
  /** The topics that the pasted text covers completely for this node. */
  read: z.optional(list(z.enum(NODE_TOPICS), NODE_TOPICS.length)),
  /** Major version of Proxmox VE. */
  version: z.optional(integer(1, 99)),
  minorVersion: z.optional(integer(0, 99)),
  /**
   * The state of the node's local resource manager. `stopped`: it has an old timestamp, or is in restart or shutdown
   * mode.
   */
  lrm: z.optional(z.enum(['active', 'idle', 'maintenance', 'stopped', 'unknown'])),
  /** The node is online and in maintenance mode, but its LRM has an old timestamp. */
  isStoppedInMaintenance: flag,
  /** The HA services that are not active, except an LRM whose state says so. Absent if they were not read. */
  stoppedUnits: z.optional(list(z.enum(HA_UNITS), HA_UNITS.length)),
  /** The cluster service that a command could not reach. */
  stoppedService: z.optional(z.enum(['corosync', 'pve-cluster'])),
  memoryMib: z.optional(mebibytes),
  usedMemoryMib: z.optional(mebibytes),
  cpus,
  rootUsedPercent: z.optional(percent),
  /**
   * The node's network uplinks. Absent if its network configuration was not read or does not show all corosync links.
   */
  uplinks: z.optional(list(uplink, 64)),
  /** Disconnected corosync links, as indices into `addresses`. */
  deadLinks: z.optional(list(integer(0, 7), 8)),
  /**
   * The number of links to the other node that `corosync-cfgtool` shows as connected. Set only in a two-node cluster.
   */
  connectedLinks: z.optional(integer(0, 8)),
  /** The node has an address on a port that is not among its uplinks, such as a second path to a SAN. */
  hasSparePath: flag,
  /** The VLAN ranges of the bridges that list theirs. */
  vlans: z.optional(
    list(z.object({ bridge: name, ranges: list(z.object({ from: vlan, to: vlan }), 4096) }), 256),
  ),
  /** Ports in use that have no carrier. */
  deadPorts: z.optional(list(name, 64)),
  /** Guest storages for which the pasted output does not show the uplink, such as Ceph without `ceph.conf`. */
  unplacedStorages: z.optional(list(name, LIMITS.guests)),
  /** All bridges, including those without a port. */
  bridges: z.optional(list(name, 256)),
});
