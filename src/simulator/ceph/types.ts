/** Ceph: monitors, OSDs and pools, and the maps that the monitors have agreed on. */
import type { GuestWorkload } from '../os/guest-workload.ts';
import type { PmxcfsWorld } from '../pmxcfs/types.ts';

/** A monitor; it has the name of its host. */
export interface Monitor {
  readonly host: string;
  /** The address on the public network, which determines the monitor's rank. */
  readonly address: string;
}

/** An object storage daemon (OSD), which manages one disk. */
export interface Osd {
  readonly id: number;
  readonly host: string;
  readonly device: string;
  readonly deviceClass: string;
  readonly sizeBytes: number;
  /** The creation time; absent if it existed when the scenario began. */
  readonly madeAtMs?: number;
  /** Its state in the OSD map. Nothing is written to an OSD that is down. */
  isUp: boolean;
  /** Whether it is `in`, so that data is placed on it. */
  isIn: boolean;
  /** When it stopped responding. The OSD map may not reflect that yet. */
  silentSinceMs?: number;
  /**
   * Its process has exited and its host refuses connections, so no timeout applies
   * (`osd_fast_fail_on_connection_refused`).
   */
  hasEnded?: true;
  downSinceMs?: number;
  /** Set while it is the target of a running or queued recovery or backfill. */
  isRecovering?: true;
  /** An administrator has marked it out, so it stays out when it comes up. */
  isOutByHand?: true;
}

export type PoolApplication = 'rbd' | 'cephfs' | 'rgw' | 'mgr';
export type AutoscaleMode = 'on' | 'warn' | 'off';

export interface PoolSettings {
  /** Copies of each object. */
  readonly size: number;
  /** The minimum number of available copies, below which all I/O blocks. */
  readonly minSize: number;
  readonly pgCount: number;
  readonly application: PoolApplication;
  readonly autoscale: AutoscaleMode;
}

export interface Pool extends PoolSettings {
  readonly id: number;
  readonly name: string;
  readonly objects: number;
  readonly storedBytes: number;
  /** The clients' continuous rewrite rate while I/O is possible. */
  readonly writtenObjectsPerSecond: number;
  /** The OSD map epoch in which the pool was created. */
  readonly epoch: number;
}

export interface RbdSnapshot {
  readonly name: string;
  readonly createdAtMs: number;
  readonly content: string;
}

/** A guest disk, stored as objects in a pool. */
export interface RbdImage {
  readonly pool: string;
  readonly name: string;
  readonly createdAtMs: number;
  /** The disk's content, at its full length. */
  readonly content: string;
  /** The image's snapshots, oldest first. */
  readonly snapshots: readonly RbdSnapshot[];
  /** The snapshot that it was cloned from, such as `base-100-disk-0@__base__`. */
  readonly parent?: string;
  /** The guest that writes to it, and its host. */
  readonly writer?: GuestWorkload & { readonly host: string };
}

type CheckCode =
  | 'FS_DEGRADED'
  | 'MDS_ALL_DOWN'
  | 'MGR_DOWN'
  | 'MON_DOWN'
  | 'OSDMAP_FLAGS'
  | 'OSD_DOWN'
  | 'OSD_HOST_DOWN'
  | 'OSD_ROOT_DOWN'
  | 'PG_AVAILABILITY'
  | 'PG_DAMAGED'
  | 'PG_DEGRADED'
  | 'SLOW_OPS'
  | 'TOO_FEW_OSDS';

/** A failing Ceph health check. */
export interface HealthCheck {
  readonly code: CheckCode;
  /** Set if the check causes HEALTH_ERR rather than HEALTH_WARN. */
  readonly isError?: true;
  readonly summary: string;
  readonly details: readonly string[];
}

/** One OSD's copy of a placement group. Both values are fractions of the group's objects, from 0 to 1. */
export interface Copy {
  readonly osd: number;
  /** The fraction of objects not backfilled yet. The copy can serve the group only when this is 0. */
  readonly unfilled: number;
  /** The fraction of objects that were rewritten while the OSD was unavailable. */
  readonly outdated: number;
}

/** A placement group after its last peering. OSDs are given by number. */
export interface GroupRecord {
  /** Every copy that exists, also on OSDs that are down or out. */
  readonly copies: readonly Copy[];
  /** The running OSDs that CRUSH names for it. */
  readonly up: readonly number[];
  /** The OSDs that serve it, the primary first. */
  readonly acting: readonly number[];
  /** The OSDs that know of its latest writes. It cannot peer without one of them. */
  readonly lastWriters: readonly number[];
  /** The OSDs that it is being copied to. */
  readonly receivers: readonly number[];
  readonly takesWrites: boolean;
  /** Identifies the peering interval. It changes whenever the group has to peer again. */
  readonly interval: string;
  /** The reason why its latest writes are unavailable. */
  readonly blocker?: 'down' | 'incomplete' | 'recovery_unfound';
  /** The time since which no OSD has reported on the group. If set, the rest of this record is the last known state. */
  readonly staleSinceMs?: number;
  readonly inactiveSinceMs?: number;
  readonly undersizedSinceMs?: number;
}

export interface CephCluster {
  readonly fsid: string;
  monitors: readonly Monitor[];
  /** The hosts of the monitors in quorum, by rank. Empty before the first election and without a majority. */
  quorum: readonly string[];
  quorumSinceMs: number;
  /** When the set of monitors that can form a quorum began to differ from `quorum`. */
  electionSinceMs?: number;
  /** Hosts with a manager. The first available one is active. */
  managers: readonly string[];
  managerSinceMs: number;
  /** The active manager's database in `.mgr`. Absent if the scenario's list of pools leaves that pool out. */
  managerDatabase?: 'closed' | 'opening' | 'open';
  /** Hosts with a metadata server. */
  metadataServers: readonly string[];
  /** CephFS names, oldest first. `cephfs` has the pools `cephfs_data` and `cephfs_metadata`. */
  fileSystems: readonly string[];
  osds: Osd[];
  /** Hosts of the CRUSH map; one whose OSDs were removed stays in it. */
  crushHosts: readonly string[];
  /** The last time an OSD went up or down, and in or out. */
  upSinceMs: number;
  inSinceMs: number;
  pools: readonly Pool[];
  /** The peering records, by placement group id. A group has none until an OSD has created it. */
  groups: Record<string, GroupRecord>;
  peeredAtMs: number;
  /** The time since which the monitors have had a majority and enough hosts have been able to report OSD failures. */
  reportersSinceMs?: number;
  /** The RBD images, keyed by pool and name: `vm_nvme/vm-100-disk-0`. */
  images: Record<string, RbdImage>;
  /** The pools whose I/O is blocked, by client host. Hosts without blocked pools are omitted. */
  stalled: Readonly<Record<string, readonly string[]>>;
  /** `ceph osd set noout`: no OSD is marked out automatically. */
  isNoout?: boolean;
  /** Version of the OSD map. */
  epoch: number;
  /** The health check codes that were last reported. */
  told: readonly string[];
  timer?: number;
}

export interface CephWorld extends PmxcfsWorld {
  /** The Ceph clusters, keyed by the `fsid` in their nodes' ceph.conf. */
  ceph: Record<string, CephCluster>;
}

declare module '../kernel/types.ts' {
  interface EventMap {
    /** The monitor quorum has changed. An empty list means no quorum, so no client gets a map. */
    'ceph.quorum': { monitors: readonly string[] };
    /** The failing health checks have changed. An empty list means HEALTH_OK. */
    'ceph.health': { checks: readonly string[] };
    /** The pools whose I/O is blocked on this host have changed. An empty list means that all I/O has resumed. */
    'ceph.io': { stalled: readonly string[] };
    'ceph.osd': { osd: number; state: 'up' | 'down' | 'in' | 'out' | 'recovered' };
  }
  interface TimerMap {
    'ceph.review': { fsid: string };
  }
}
