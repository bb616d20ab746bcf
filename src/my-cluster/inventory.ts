/**
 * The user's cluster as parsed from pasted output, with gaps filled and names sanitised. Share links hold this, never
 * the pasted text.
 */

import * as z from 'zod/mini';
import { integer, list, name } from '#course/start/cluster-schema.ts';
import { ceph } from './inventory/ceph.ts';
import { node, type uplink } from './inventory/node.ts';
import {
  address,
  cpus,
  excerpt,
  flag,
  gibibytes,
  guestId,
  mebibytes,
  POOLS_MAX,
  percent,
  vlan,
} from './inventory/values.ts';
import { AMBIGUITIES, LIMITS, VDEV_CLASSES, VDEV_TYPES } from './limits.ts';
import { CLUSTER_TOPICS, NODE_TOPICS } from './topics.ts';

export const DISKS_PER_NODE_MAX = 99;
export const UNHEALTHY_STATES = [
  'DEGRADED',
  'FAULTED',
  'OFFLINE',
  'UNAVAIL',
  'REMOVED',
  'SUSPENDED',
] as const;
export const CRASHED_STATES = ['io-error', 'internal-error', 'guest-panicked', 'watchdog'] as const;
export const HALTED_STATES = [...CRASHED_STATES, 'paused', 'suspended', 'prelaunch', 'shutdown'] as const;
export const SCHEDULE = /^[\w */:.,-]{1,100}$/;

const diskName = z.string().check(z.regex(/^[a-z\d][\w.:-]{0,119}$/i));

const disk = z.object({
  name: diskName,
  /** The failed disk that this hot spare has taken over from. */
  replaces: z.optional(diskName),
  sizeBytes: z.optional(integer(1, 1e15)),
  isFailed: flag,
  /** A resilver is filling this disk, or the one that replaces it. */
  isResilvering: flag,
});

const vdev = z.object({
  class: z.enum(VDEV_CLASSES),
  type: z.enum(VDEV_TYPES),
  disks: list(disk, DISKS_PER_NODE_MAX),
  draid: z.optional(z.object({ data: integer(1, 255), spares: integer(0, 100) })),
});

const pool = z.object({
  name,
  node: name,
  vdevs: list(vdev, DISKS_PER_NODE_MAX),
  usedPercent: z.optional(integer(0, 100)),
  /** The pool's health; absent if it is ONLINE. */
  state: z.optional(z.enum(UNHEALTHY_STATES)),
  isResilvering: flag,
  hasErrors: flag,
  /** ZFS has found errors that it could not repair. */
  hasDamagedData: flag,
  /** The pool holds the operating system. */
  isRoot: flag,
  /**
   * Set if the pool's layout is assumed. `copy`: it is copied from another node. `mirror`: it is unknown, and only
   * the failed and replaced disks are real.
   */
  assumed: z.optional(z.enum(['copy', 'mirror'])),
  /** The pasted table may go on below its last disk. */
  isCut: flag,
  /** The pasted output does not say which node the pool is on. */
  isNodeAssumed: flag,
});

const storage = z.object({
  id: name,
  /**
   * The kind of storage. `external` is shared storage outside the cluster, such as NFS, iSCSI or another Ceph
   * cluster.
   */
  kind: z.enum(['zfs', 'ceph', 'local', 'external']),
  type: name,
  /** The ZFS or Ceph pool. */
  pool: z.optional(name),
  /** The nodes that the storage is restricted to. */
  nodes: z.optional(list(name, LIMITS.nodes)),
  /** Server or portal of an external storage. Storages with the same one fail together. */
  server: z.optional(address),
  /** The cluster node that acts as the server, if one does. */
  serverNode: z.optional(name),
  /** The guest on `serverNode` that runs the server. */
  serverGuest: z.optional(guestId),
  isDisabled: flag,
  /** The nodes on which `pvesm status` shows it as inactive. */
  inactiveOn: z.optional(list(name, LIMITS.nodes)),
  /** It is inactive on a node that the text does not identify. */
  isInactiveSomewhere: flag,
  /** The nodes on which `pvesm status` shows it as active. */
  activeOn: z.optional(list(name, LIMITS.nodes)),
  /** Size and free space, as each node reports them. */
  usage: z.optional(
    list(
      z.object({
        node: name,
        totalMib: integer(1, 2 ** 50),
        freeMib: integer(0, 2 ** 50),
        usedPercent: z.optional(percent),
      }),
      LIMITS.nodes,
    ),
  ),
});

const replica = z.object({
  node: name,
  schedule: z.string().check(z.regex(SCHEDULE)),
  isScheduleAssumed: flag,
  /** The replication job's id, such as `100-0`. */
  job: z.optional(z.string().check(z.regex(/^\d{3,9}-\d{1,9}$/))),
  /**
   * The job's status; absent if it was not read. `overdue`: no error, but the last run is far older than the schedule
   * allows.
   */
  state: z.optional(z.enum(['ok', 'disabled', 'failing', 'neverRun', 'overdue'])),
  /** The job is failing or disabled, and has never succeeded. */
  isEmpty: flag,
  /** The job is disabled, and its last run failed. */
  hasFailed: flag,
  /** The age of the last replication at the time of the paste. */
  ageS: z.optional(integer(0, 2 ** 32)),
});

/** A local resource that pins a guest to its node. Disks on storages are in `storages` instead. */
const localResource = z.object({
  /**
   * The kind of resource. `mapping`: a mapped device, which other nodes may have too. `path`: a bind mount or a raw
   * disk. `iso` and `snippet`: a file on a storage that is not shared. `unreplicated`: a disk with `replicate=0`.
   * `other`: unknown, because it comes from an older share link.
   */
  kind: z.enum(['pci', 'usb', 'device', 'mapping', 'path', 'iso', 'snippet', 'unreplicated', 'other']),
  /** The setting, such as `hostpci0` or `ide2`. */
  key: z.string().check(z.regex(/^[a-z][\w.]{0,39}$/)),
  value: excerpt,
});

const guest = z.object({
  id: integer(100, 999_999_999),
  type: z.enum(['vm', 'ct']),
  name,
  node: name,
  isNodeAssumed: flag,
  memoryMib: integer(16, 2 ** 24),
  diskGib: integer(1, 2 ** 20),
  /** A VM's virtual CPUs. */
  cpus,
  /** The RAM and the share of its root disk that a running container uses. */
  usedMemoryMib: z.optional(mebibytes),
  rootUsedPercent: z.optional(percent),
  /** The state of a VM that has a process but does not execute. */
  halted: z.optional(z.enum(HALTED_STATES)),
  vlans: z.optional(list(z.object({ bridge: name, tag: vlan }), 32)),
  /** The storages of the guest's disks, starting with that of the system disk; empty if unknown. */
  storages: list(name, 16),
  isStorageAssumed: flag,
  /** The summed size of the guest's disks on each storage; absent unless every size is known. */
  diskSizes: z.optional(list(z.object({ storage: name, gib: gibibytes }), 16)),
  /** The disks on storage that is not shared. Absent if all disks are on one ZFS storage. */
  unsharedDisks: z.optional(
    list(
      z.object({
        key: localResource.shape.key,
        storage: name,
        isCloudInit: flag,
        gib: z.optional(gibibytes),
      }),
      64,
    ),
  ),
  /** The disks with `cache=unsafe`, which ignore the guest's flushes. */
  unflushedDisks: z.optional(list(localResource.shape.key, 64)),
  /** The QEMU version to which a VM's machine type is pinned. */
  machine: z.optional(z.string().check(z.regex(/^\d{1,2}\.\d{1,2}$/))),
  replicas: list(replica, LIMITS.nodes),
  isHa: flag,
  isStopped: flag,
  /** A guest list shows the guest as running. If neither this nor `isStopped` is set, it is assumed to be running. */
  isSeenRunning: flag,
  /** HA wants the guest started, but a guest list shows it as stopped. */
  isDownDespiteHa: flag,
  startsOnBoot: flag,
  /** The guest's whole configuration was read and understood. */
  isConfigRead: flag,
  ties: z.optional(list(localResource, 32)),
  /** Shared storages that the guest needs only for an ISO image or a snippet. */
  fileStorages: z.optional(list(name, 16)),
  bridges: z.optional(list(name, 32)),
  /** The guest's lock, such as `backup`. A locked guest does not start. */
  lock: z.optional(name),
  /**
   * The HA state, present for every HA resource; `isHa` is set unless this is `ignored`. `busy`: being moved.
   * `recovery`: waiting for fencing or for a node.
   */
  haState: z.optional(
    z.enum([
      'started',
      'stopped',
      'disabled',
      'ignored',
      'error',
      'freeze',
      'queued',
      'busy',
      'recovery',
      'unknown',
    ]),
  ),
  /** `max_relocate 0`: HA tries no other node after a failed start. */
  isNeverRelocated: flag,
  /** The guest is in an HA group or rule that the pasted output does not show. */
  isGroupUnknown: flag,
  /** The guest's HA group or node affinity rule. A rule that avoids nodes is stored as a list of the other nodes. */
  rule: z.optional(
    z.object({
      id: z.optional(name),
      isGroup: flag,
      nodes: list(z.object({ name, priority: integer(0, 1000) }), LIMITS.nodes),
      isStrict: flag,
    }),
  ),
  /**
   * The storages to which enabled jobs back the guest up. Empty if there is no such job; absent if the pasted output
   * does not show the jobs.
   */
  backups: z.optional(list(name, 16)),
  /** The storages among `backups` whose jobs all pause for more than a week, with the shortest such pause. */
  rareBackups: z.optional(list(z.object({ storage: name, days: integer(1, 100_000) }), 16)),
  /** The other nodes on which no job would back up the guest. */
  unsavedOn: z.optional(list(name, LIMITS.nodes)),
  /** The disks that backups leave out, such as `scsi1`. */
  unsavedDisks: z.optional(list(z.object({ key: localResource.shape.key, isSystem: flag }), 32)),
});

/** A problem in the pasted text that leaves a topic or a guest incompletely read. */
const inputIssue = z.object({
  /**
   * The kind of problem. `unclear`: a line was not understood. `failed`: a command failed. `unreachable`: a node
   * could not be reached. `cutOff`: the output ends early. `flat`: a pool's listing has lost its indentation.
   * `state`: a value is not listed as healthy, and no risk describes it. `fillLevel`: a size is missing.
   * `unknownNode`: a line refers to a node outside the cluster. `qdeviceName`: a guest is named like a QDevice.
   * `wrapped`: long lines were wrapped, and could not be rejoined for certain. `message`: a program printed an error
   * or a warning. `option`: a quorum option is not simulated. `rejected`: Corosync does not combine two options.
   */
  kind: z.enum([
    'unclear',
    'failed',
    'unreachable',
    'cutOff',
    'flat',
    'state',
    'fillLevel',
    'unknownNode',
    'qdeviceName',
    'wrapped',
    'message',
    'option',
    'rejected',
  ]),
  topic: z.optional(z.enum([...CLUSTER_TOPICS, ...NODE_TOPICS])),
  node: z.optional(name),
  guest: z.optional(guestId),
  line: z.optional(integer(1, 2 ** 32)),
  text: z.optional(excerpt),
});

/** The placeholder for a cluster name that is unknown or was anonymised. */
export const UNNAMED_CLUSTER = 'cluster';

export const inventorySchema = z.object({
  name,
  nodes: list(node, LIMITS.nodes).check(z.minLength(1)),
  /** The number of corosync links; absent if the pasted output does not show it. */
  links: z.optional(integer(1, 8)),
  /** The number of links in `corosync-cfgtool`, if `links` is absent. */
  seenLinks: z.optional(integer(1, 8)),
  hasQdevice: flag,
  qdeviceAddress: z.optional(address),
  /** The node that has the QDevice's address. */
  qdeviceNode: z.optional(name),
  /** The guest on `qdeviceNode` that runs the QDevice. */
  qdeviceGuest: z.optional(guestId),
  isLms: flag,
  isQdeviceSilent: flag,
  /** `corosync.conf` gives a QDevice no vote, so it does not count as one. */
  hasVotelessQdevice: flag,
  tokenMs: z.optional(integer(200, 120_000)),
  tokenCoefficientMs: z.optional(integer(0, 5000)),
  consensusMs: z.optional(integer(1, 600_000)),
  twoNode: flag,
  autoTieBreaker: flag,
  /** `wait_for_all`, if it is set. */
  waitForAll: flag,
  /** The results that an option leaves open. `nextLoss`: the loss of quorum while a node is already offline. */
  quorumDoubts: z.optional(list(z.enum(['tie', 'nextLoss', 'any']), 3)),
  master: z.optional(name),
  /** The nodes that HA lists, but that no other output shows as members. */
  formerNodes: z.optional(list(name, LIMITS.nodes)),
  hasBonds: flag,
  /** The cluster-wide topics that the pasted text covers completely. */
  read: z.optional(list(z.enum(CLUSTER_TOPICS), CLUSTER_TOPICS.length)),
  /** Topics that the pasted output covers only in part, and that are therefore not in `read`. */
  partlyRead: z.optional(list(z.enum(CLUSTER_TOPICS), CLUSTER_TOPICS.length)),
  /** Why the output that was pasted for a topic may not be all of it. */
  excerpts: z.optional(
    list(
      z.object({
        topic: z.enum([...CLUSTER_TOPICS, ...NODE_TOPICS]),
        cause: z.enum(['narrowed', 'noPrompt']),
      }),
      CLUSTER_TOPICS.length + NODE_TOPICS.length,
    ),
  ),
  flaws: z.optional(list(inputIssue, 200)),
  /** All names were replaced for a share link. */
  isAnonymised: flag,
  /** Names that were changed by sanitising, and so do not exist on the real cluster. */
  renamed: z.optional(list(name, LIMITS.guests)),
  /** The numbers of pasted lines that contradict others or were skipped. */
  ambiguousLines: z.optional(list(integer(1, 2 ** 32), 100)),
  /** What is wrong with these lines. */
  ambiguities: z.optional(list(z.enum(AMBIGUITIES), AMBIGUITIES.length)),
  /** The day of the newest timestamp in the pasted output. */
  date: z.optional(z.string().check(z.regex(/^\d{4}-\d\d-\d\d$/))),
  /**
   * The reason why HA is not working; absent if it works or `ha-manager status` was not read. `noMaster`: there are
   * resources, but no live master.
   */
  haFault: z.optional(z.enum(['disarmed', 'noMaster', 'unknown'])),
  /** HA is disarmed, and has no live master either. */
  lacksMaster: flag,
  /** The HA scheduler, from `crs` in `datacenter.cfg`; absent for the default, `basic`. */
  scheduler: z.optional(z.enum(['static', 'dynamic'])),
  /** Enabled resource affinity rules. */
  affinities: z.optional(
    list(z.object({ id: name, isApart: z.boolean(), guests: list(guestId, LIMITS.guests) }), LIMITS.guests),
  ),
  ceph: z.optional(ceph),
  /** The number of expected votes that were missing when the output was collected. */
  missingVotes: z.optional(integer(1, 100_000)),
  lacksQuorum: flag,
  /** The cluster service that does not answer on a node that the text does not identify. */
  stoppedService: z.optional(z.enum(['corosync', 'pve-cluster'])),
  /**
   * Why Corosync expects fewer votes than are configured. `sinceBoot`: the missing nodes have not been seen since the
   * others booted. `unknown`: the text does not tell whether quorum was overridden.
   */
  loweredVotes: z.optional(z.enum(['overridden', 'sinceBoot', 'unknown'])),
  pools: list(pool, POOLS_MAX),
  /** The ZFS datasets with `sync=disabled`. */
  unsyncedDatasets: z.optional(list(z.object({ name: excerpt, node: z.optional(name) }), 200)),
  /** Storages that guests use or that can hold guest disks, and backup targets. */
  storages: list(storage, LIMITS.guests),
  /** Set if the text lists all storages, and shows none of them as shared. */
  localOnly: z.optional(z.enum(['withZfs', 'withoutZfs'])),
  guests: list(guest, LIMITS.guests),
});

export type Inventory = z.infer<typeof inventorySchema>;
export type Node = z.infer<typeof node>;
export type Vdev = z.infer<typeof vdev>;
export type Pool = z.infer<typeof pool>;
export type Storage = z.infer<typeof storage>;
export type Guest = z.infer<typeof guest>;
export type Uplink = z.infer<typeof uplink>;
export type Replica = z.infer<typeof replica>;
export type UnsharedDisk = NonNullable<Guest['unsharedDisks']>[number];
export type LocalResource = z.infer<typeof localResource>;
export type Ceph = z.infer<typeof ceph>;
export type InputIssue = z.infer<typeof inputIssue>;

/**
 * Whether an external storage depends on a single server. Distributed types have redundancy that the pasted output
 * does not show.
 */
export function hasOneServer({ kind, type }: Storage): boolean {
  return kind === 'external' && !['rbd', 'cephfs', 'glusterfs'].includes(type);
}

/** Block storage types that may have a second path (multipath), which the pasted output does not show. */
export const MULTIPATH_TYPES = ['iscsi', 'iscsidirect', 'lvm', 'zfs'];
