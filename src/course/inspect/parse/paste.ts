/** What pasted output says, before anything is assumed. All strings are untrusted. */

import type { Topic } from '../topics.ts';
import type { PastedCeph } from './ceph-facts.ts';
import type { PastedNetwork } from './interfaces.ts';

export const LIMITS = { bytes: 5 * 2 ** 20, nodes: 32, guests: 1000 } as const;

export const FORMATS = [
  'pvecm status',
  'corosync.conf',
  'zpool status',
  'zpool list -v',
  'storage.cfg',
  'replication.cfg',
  'pvesr status',
  'ha-manager status',
  'resources.cfg',
  'groups.cfg',
  'rules.cfg',
  'qm list',
  'pct list',
  'qm config',
  'pct config',
  '/etc/network/interfaces',
  'ceph status',
  'ceph osd tree',
  'ceph osd pool ls detail',
] as const;
/** `pvecm nodes` and `corosync-quorumtool` print the same tables as `pvecm status`. */
export type Format =
  | (typeof FORMATS)[number]
  | 'pvecm nodes'
  | 'corosync-quorumtool'
  | '/etc/hosts'
  | 'ceph.conf'
  | 'ceph health'
  | 'ceph osd status'
  | 'ceph osd crush rule dump'
  | 'pveceph pool ls'
  | 'pveversion'
  | 'free'
  | 'date'
  | 'pvesh';

export const VDEV_CLASSES = ['data', 'log', 'cache', 'special', 'dedup', 'spare'] as const;
export const VDEV_TYPES = [
  'disk',
  'mirror',
  'raidz1',
  'raidz2',
  'raidz3',
  'draid1',
  'draid2',
  'draid3',
] as const;

export interface PastedNode {
  line: number;
  name?: string;
  id?: number;
  votes?: number;
  addresses?: string[];
  /** The prompt's host, for the member that is marked `(local)`. */
  promptHost?: string;
  /** Listed by `pvecm status`, so it is online. */
  isMember?: boolean;
  /** `ha-manager status` shows an old timestamp for it, or `pvecm nodes` of Proxmox VE 3 an `X`. */
  isDead?: boolean;
}

/** What a machine says about itself. It need not be a node. */
export interface PastedHost {
  version?: number;
  memoryBytes?: number;
  usedMemoryBytes?: number;
}

export interface PastedDisk {
  name: string;
  isFailed: boolean;
  sizeBytes?: number;
}

export interface PastedVdev {
  class: (typeof VDEV_CLASSES)[number];
  type: (typeof VDEV_TYPES)[number];
  disks: PastedDisk[];
  draid?: { data: number; spares: number };
}

export interface PastedPool {
  line: number;
  name: string;
  state: string;
  host?: string;
  vdevs: PastedVdev[];
  usedPercent?: number;
  isResilvering?: boolean;
  /** A read, write or checksum counter is not zero. */
  hasErrors?: boolean;
}

export interface PastedStorage {
  line: number;
  id: string;
  type: string;
  pool?: string;
  nodes?: string[];
  isShared: boolean;
  /** An RBD storage names its monitors only if Ceph runs outside the cluster. */
  hasMonitors: boolean;
  holdsGuests: boolean;
}

export interface PastedGuest {
  line: number;
  id: number;
  type?: 'vm' | 'ct';
  name?: string;
  /** From `ha-manager status`. */
  node?: string;
  /** From a prompt or the path of its configuration. */
  seenOn?: string;
  /** Present for an HA resource. */
  haState?: string;
  haGroup?: string;
  isRunning?: boolean;
  isTemplate?: boolean;
  startsOnBoot?: boolean;
  memoryMib?: number;
  diskGib?: number;
  storages?: string[];
  /** Has a passed-through device or a bind mount. */
  usesHostDevice?: boolean;
  /** Has a disk with `replicate=0`. */
  skipsReplication?: boolean;
}

export interface PastedJob {
  line: number;
  id: string;
  target: string;
  source?: string;
  schedule?: string;
  /** Seen in `replication.cfg`, where a missing schedule means the default. */
  isConfigured?: boolean;
  isDisabled?: boolean;
  isFailing?: boolean;
}

/** An HA group or a node affinity rule. */
export interface PastedRule {
  /** `node` or `node:priority`. */
  nodes: string[];
  isStrict: boolean;
}

export interface PastedSettings {
  clusterName?: string;
  /** The day of the newest timestamp that shows the present time. */
  date?: string;
  expectedVotes?: number;
  expectedVotesLine?: number;
  totalVotes?: number;
  quorate?: boolean;
  qdevice?: boolean;
  qdeviceHost?: string;
  isLms?: boolean;
  isQdeviceSilent?: boolean;
  /** The votes that the member list shows as configured for the QDevice. */
  qdeviceVotes?: number;
  /** Read from `corosync.conf`, which lists all links. */
  links?: number;
  tokenMs?: number;
  tokenCoefficientMs?: number;
  twoNode?: boolean;
  autoTieBreaker?: boolean;
  master?: string;
  /** The text lists the HA resources, even if there are none. */
  showsHa?: boolean;
  showsReplication?: boolean;
  hasResourceAffinity?: boolean;
}

export type NoteCode =
  | 'conflict'
  | 'layoutConflict'
  | 'flatPool'
  | 'cutOff'
  | 'noPoolName'
  | 'noGuestId'
  | 'pairedByOrder'
  | 'unknownNode'
  | 'voteSum'
  | 'maintenance'
  | 'badSchedule'
  | 'poolSkipped'
  | 'renamed';

/** A contradiction or an ambiguity. */
export interface Note {
  readonly code: NoteCode;
  readonly line: number;
  readonly values?: Readonly<Record<string, string | number>>;
}

export interface LineRange {
  readonly from: number;
  to: number;
}

/** The text shows a topic completely, even if as an empty list. A node's topic without a host is on an unknown node; `*` is every node. */
export interface PastedTopic {
  readonly topic: Topic;
  readonly host?: string;
}

/** Overrides a `PastedTopic`. With a guest, it concerns only that guest. */
export interface PastedFlaw {
  readonly kind: 'unclear' | 'failed' | 'unreachable' | 'cutOff';
  readonly line: number;
  readonly topic?: Topic;
  readonly host?: string;
  readonly guest?: number;
  readonly text?: string;
  /** The command whose output has it. A later, complete output of that command mends it. */
  readonly source?: string;
}

export interface Paste {
  readonly topics: PastedTopic[];
  flaws: PastedFlaw[];
  /** By name; the empty name is the machine of output without a prompt. */
  readonly hosts: Map<string, PastedHost>;
  readonly settings: PastedSettings;
  nodes: PastedNode[];
  /** By host and name. */
  readonly pools: Map<string, PastedPool>;
  readonly storages: Map<string, PastedStorage>;
  readonly guests: Map<number, PastedGuest>;
  readonly jobs: Map<string, PastedJob>;
  readonly groups: Map<string, PastedRule>;
  /** By guest. */
  readonly rules: Map<number, PastedRule>;
  networks?: PastedNetwork[];
  /** By host name, in lower case. */
  hostAddresses?: Map<string, string>;
  ceph?: PastedCeph;
  readonly read: (LineRange & { format: Format })[];
  readonly ignored: (LineRange & { readonly text: string })[];
  readonly notes: Note[];
}

export type Refusal = 'empty' | 'unrecognised' | 'bytes' | 'nodes' | 'guests';

/** Stops the parser as soon as a limit is passed. */
export class LimitError extends Error {
  readonly limit: 'nodes' | 'guests';

  constructor(limit: 'nodes' | 'guests') {
    super(`More than ${LIMITS[limit]} ${limit}.`);
    this.limit = limit;
  }
}
