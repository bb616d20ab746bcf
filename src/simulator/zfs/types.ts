/** The OpenZFS state of each host: pools and device labels. Plain data, no logic. */
import type { GuestWorkload } from '../os/guest-workload.ts';
import type { OsWorld } from '../os/types.ts';
import type { BlockRun } from './blocks/types.ts';
import type { Dataset } from './dataset-types.ts';
import type { KernelEvent } from './kernel-event-types.ts';
import type { AuxiliaryVdev, FormerTopLevel, Progress, TopLevel } from './vdev/types.ts';

export type { Progress } from './vdev/types.ts';

export type OpenZfsVersion = '0.7' | '0.8' | '2.1' | '2.2' | '2.3' | '2.4';

/** A vdev label, stored at both ends of a device. It outlives its pool until it is overwritten. */
export interface Label {
  readonly poolGuid: string;
  readonly poolName: string;
  readonly vdevGuid: string;
  /** `spare` and `cache` devices carry labels of their own kind. */
  readonly state: 'active' | 'exported' | 'destroyed' | 'spare' | 'cache';
  readonly hostId: string;
  readonly hostname: string;
  readonly writtenAtMs: number;
  /** The labelled device's offset on its disk or file, and its size. */
  readonly startBytes: number;
  readonly sizeBytes: number;
  /** The overwritten copies. The label is gone once all four are. */
  readonly lostCopies?: readonly number[];
}

/** The running or most recent scrub or resilver. */
export interface Scan {
  readonly function: 'scrub' | 'resilver';
  readonly state: 'running' | 'paused' | 'finished' | 'canceled';
  readonly startedAtMs: number;
  readonly endedAtMs?: number;
  readonly pausedAtMs?: number;
  /** Progress up to `atMs`; from there it goes on at `bytesPerSecond` while it is running. */
  readonly progress: Progress;
  /** Bytes repaired or resilvered. */
  readonly repairedBytes: number;
  readonly errors: number;
  /** The scan covers the transaction groups from before it began, up to this one. */
  readonly upToTxg: number;
}

/** The running or most recent sequential resilver of one top-level vdev. */
export interface Rebuild {
  readonly topLevel: number;
  readonly state: 'running' | 'finished' | 'canceled';
  readonly startedAtMs: number;
  readonly endedAtMs?: number;
  readonly progress: Progress;
  /** Bytes written to members that lacked them. */
  readonly rebuiltBytes: number;
  /** The rebuild covers the transaction groups from before it began, up to this one. */
  readonly upToTxg: number;
  /** The completion timer. */
  readonly timer?: number;
}

/** `zpool attach` of a disk to a raidz vdev. */
export interface Expansion {
  readonly topLevel: number;
  readonly state: 'running' | 'finished';
  readonly startedAtMs: number;
  readonly endedAtMs?: number;
  readonly progress: Progress;
}

/** `zpool remove` of a top-level vdev that holds data. */
export interface Removal {
  readonly topLevel: number;
  readonly state: 'running' | 'finished' | 'canceled';
  readonly startedAtMs: number;
  readonly endedAtMs?: number;
  readonly progress: Progress;
  /** The number of segments copied, and so of entries in the permanent indirect mapping. */
  readonly mappings: number;
}

/**
 * A block that could not be read or repaired. Names are looked up on display, because files may be renamed or
 * removed.
 */
export interface DamagedBlock {
  readonly datasetGuid: string;
  readonly objectId: number;
  /** Id of the block in its object; -1 for the object's own metadata. */
  readonly block: number;
  readonly birthTxg: number;
}

/**
 * Errors found since the last complete scrub, and by the running scrub. When that finishes, `scrub` replaces `last`.
 */
export interface ErrorLog {
  readonly last: readonly DamagedBlock[];
  readonly scrub: readonly DamagedBlock[];
}

export interface HistoryEntry {
  readonly atMs: number;
  readonly line: string;
}

/** The part of a pool that a transaction group writes atomically. */
export interface PoolContent {
  /** By full name; the pool's root has the pool's name. */
  readonly datasets: Readonly<Record<string, Dataset>>;
  /** The pool's metadata (meta object set), in three copies. */
  readonly tables: readonly BlockRun[];
}

export interface Checkpoint {
  readonly txg: number;
  readonly createdAtMs: number;
  readonly content: PoolContent;
  readonly topLevels: readonly (TopLevel | FormerTopLevel)[];
}

export interface Pool {
  readonly guid: string;
  name: string;
  /** `exported` and `destroyed` pools are found by `zpool import` on their devices. */
  state: 'active' | 'exported' | 'destroyed';
  /** Whether a host has the pool open. An `active` pool is not loaded if its host stopped without exporting it. */
  isLoaded: boolean;
  isReadOnly: boolean;
  /** Too many devices failed while it was in use: all I/O waits. */
  isSuspended: boolean;
  /** The last transaction group on disk. */
  txg: number;
  /** The virtual time of the last sync; absent if there has been none here. */
  writtenAtMs?: number;
  topLevels: readonly (TopLevel | FormerTopLevel)[];
  spares: readonly AuxiliaryVdev[];
  caches: readonly AuxiliaryVdev[];
  /** Set by the administrator, as zpoolprops(7) spells the value. */
  properties: Readonly<Record<string, string>>;
  features: Readonly<Record<string, 'disabled' | 'enabled' | 'active'>>;
  content: PoolContent;
  /** The on-disk `content` while there are unsynced changes. A power failure reverts to it. */
  onDisk?: PoolContent;
  /** Bytes written to files and volumes since the last transaction group; absent = none. */
  openBytes?: number;
  /** Timer that writes the open transaction group. */
  syncTimer?: number;
  scan?: Scan;
  /** The scan's completion timer. */
  scanTimer?: number;
  /** A device is back and lacks data: a resilver begins with the next transaction group. */
  isResilverDue?: boolean;
  /** One entry per top-level vdev; absent if there has never been a rebuild. */
  rebuilds?: readonly Rebuild[];
  expansion?: Expansion;
  expansionTimer?: number;
  removal?: Removal;
  removalTimer?: number;
  checkpoint?: Checkpoint;
  errorLog: ErrorLog;
  history: readonly HistoryEntry[];
  /**
   * The allocator's state. `cursors`: the next offset on each top-level vdev, keyed `id.copy` because copies are
   * stored far apart. `credits`: how much of its share each vdev is still owed.
   */
  allocation: {
    readonly cursors: Readonly<Record<string, number>>;
    readonly credits: Readonly<Record<number, number>>;
  };
  /** Top-level vdev that is being emptied: nothing new goes there. */
  evacuating?: number;
  /** `spa_slop_shift` of the host that imported it; absent = the default. */
  slopShift?: number;
  createdAtMs: number;
  /**
   * Reads since the import, for the ARC model. Absent if the pool was created here, so that all its data passed
   * through memory.
   */
  reads?: PoolReads;
}

export interface PoolReads {
  /** Data written after this transaction group has also passed through memory. */
  readonly sinceTxg: number;
  /** By dataset GUID and object id. */
  readonly objects: Record<string, ObjectReads>;
}

export interface ObjectReads {
  /** The length of the prefix that has been read at least once. */
  readonly upToBytes: number;
  /** It was read again while cached. */
  readonly isFrequent: boolean;
}

/** ARC hit and miss counters, in blocks. */
export interface ArcAccesses {
  /** First hits since a block was cached. */
  readonly recent: number;
  /** Repeated hits. */
  readonly frequent: number;
  readonly misses: number;
}

/** The minimum and maximum size of the read cache (ARC). */
export interface ArcLimits {
  readonly minBytes: number;
  readonly maxBytes: number;
}

/** The ZFS event daemon's record of one device's errors. */
export interface DiagnosisCase {
  /** The GUIDs of its pool and its parent vdev. Without a parent vdev, both are the pool's. */
  readonly pool: string;
  readonly parent: string;
  /** The times of the most recent errors. */
  readonly times: { readonly checksum?: readonly number[]; readonly io?: readonly number[] };
  /** The kinds of error that exceeded their threshold. */
  readonly fired: readonly ('checksum' | 'io')[];
  /** The device was taken out of use; further errors do not matter. */
  readonly isSolved?: boolean;
  /** The timer for the resulting action. */
  readonly timer?: number;
}

export interface ZfsHost {
  readonly version: OpenZfsVersion;
  /** Eight hexadecimal digits. */
  hostId: string;
  /** By guid: every pool whose members this host has. */
  pools: Record<string, Pool>;
  /** The labels on each disk or file, by `BlockDevice.medium`, newest last. */
  labels: Record<string, readonly Label[]>;
  /** `/sys/module/zfs/parameters`. */
  parameters: Record<string, number>;
  /** Absent for OpenZFS's defaults. */
  arcLimits?: ArcLimits;
  /** Since the boot; absent = nothing was read. */
  arcAccesses?: ArcAccesses;
  /** The events that `zpool events` shows, oldest first. The list is bounded. */
  kernelEvents: readonly KernelEvent[];
  nextKernelEventId: number;
  /** The event daemon's cases, by device GUID. */
  cases: Record<string, DiagnosisCase>;
  /** Guest workloads by dataset; absent if no guest writes here. */
  writers?: Record<string, GuestWorkload>;
}

export interface ZfsWorld extends OsWorld {
  /** By host; hosts without OpenZFS are not in it. */
  zfs: Record<string, ZfsHost>;
}
