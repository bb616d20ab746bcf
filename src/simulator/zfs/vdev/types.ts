/** The tree of vdevs of a pool, as its labels describe it. Plain data. */

/** A half-open range [from, to) of bytes or transaction groups. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

export type VdevState = 'online' | 'degraded' | 'faulted' | 'offline' | 'removed' | 'unavail';

/** Why a leaf is not online (`vdev_aux_t`). */
export type VdevCause =
  /** Taken offline with `zpool offline`. With `-t` (`offline-temporary`), this lasts only until the next import. */
  | 'offline'
  | 'offline-temporary'
  /** Faulted on purpose with `zpool offline -f`. */
  | 'forced'
  /** The device is missing. */
  | 'open-failed'
  /** The device exists, but its label is missing, damaged or belongs to another vdev. */
  | 'bad-label'
  /** The device has become too small. */
  | 'too-small'
  /** More errors than the event daemon tolerates. */
  | 'too-many-errors'
  /** The whole pool's data is damaged (top-level vdevs that cannot be opened). */
  | 'corrupt-data'
  | 'no-replicas'
  /** Every member of a mirror is offline. */
  | 'children-offline';

export interface ErrorCounts {
  readonly read: number;
  readonly write: number;
  readonly checksum: number;
  readonly slow: number;
}

/** Properties that were set on a vdev, by name (vdevprops(7)). */
export type VdevSettings = Readonly<Record<string, string>>;

export interface LeafVdev {
  readonly type: 'leaf';
  /** The 64-bit GUID as a decimal string. */
  readonly guid: string;
  /** Device node or file that is opened: `/dev/sda1`, `/dev/disk/by-id/…-part1`, `/root/d1`. */
  readonly path: string;
  /** ZFS was given the whole disk and partitioned it. */
  readonly isWholeDisk: boolean;
  readonly state: VdevState;
  readonly cause?: VdevCause;
  readonly errors: ErrorCounts;
  /** Transaction groups whose data this leaf lacks (the dirty time log). */
  readonly missingTxgs: readonly Range[];
  /** Corrupted byte ranges, relative to the start of its allocatable space. */
  readonly damaged: readonly Range[];
  /** The device's size when it was last opened. */
  readonly deviceBytes: number;
  /** The device could not be opened at import, so it is shown by GUID until it returns. */
  readonly isNotPresent?: boolean;
  /** The device has recovered or been replaced, so its sibling in the spare group will be detached (`vdev_unspare`). */
  readonly isRelieving?: boolean;
  /** The leaf lacks data, but its resilver is deferred until the running one ends. */
  readonly isDeferred?: boolean;
  /** Spare space of a dRAID vdev, spread over all its disks; it has no device of its own. */
  readonly isDistributed?: boolean;
  readonly settings?: VdevSettings;
  /** The state of the latest `zpool trim`; `initialize` holds that of `zpool initialize`. */
  readonly trim?: BackgroundPass;
  readonly initialize?: BackgroundPass;
}

/** A trim or initialisation of one leaf, which runs in the background. */
export interface BackgroundPass {
  readonly state: 'active' | 'suspended' | 'canceled' | 'complete';
  /** The virtual time of the last state change. */
  readonly sinceMs: number;
  readonly progress: Progress;
  /** The completion timer. */
  readonly timer?: number;
}

/** The work done up to `atMs`. While running, it continues from there at `bytesPerSecond`. */
export interface Progress {
  readonly atMs: number;
  readonly doneBytes: number;
  readonly totalBytes: number;
  readonly bytesPerSecond: number;
}

/**
 * An interior vdev. `replacing` and `spare` take a leaf's position during a replacement or while a hot spare is in
 * use.
 */
export type GroupVdev = {
  readonly guid: string;
  readonly children: readonly Vdev[];
  readonly settings?: VdevSettings;
} & (
  | { readonly type: 'mirror' | 'replacing' | 'spare' }
  | { readonly type: 'raidz'; readonly parity: number }
  | {
      readonly type: 'draid';
      readonly parity: number;
      readonly data: number;
      readonly spares: number;
    }
);

export type Vdev = LeafVdev | GroupVdev;

/** The role of a top-level vdev (see `log`, `special` and `dedup` in zpoolconcepts(7)). */
export type AllocationClass = 'normal' | 'log' | 'special' | 'dedup';

/** A top-level vdev with its allocation class and size. */
export interface TopLevel {
  /** Its index in the pool. Indices are never reused, except that a new log may fill a hole. */
  readonly id: number;
  readonly allocationClass: AllocationClass;
  readonly ashift: number;
  /** The log2 of the metaslab size, fixed at creation. */
  readonly metaslabShift: number;
  /** How many metaslabs it has now; grows when its devices grow. */
  readonly metaslabs: number;
  /** The raw size in use: the metaslabs plus the remainder after them (`vdev_asize`). */
  readonly spaceBytes: number;
  /** The raw size that its devices allowed when last opened (`vdev_max_asize`). */
  readonly largestBytes: number;
  /** The number of members at creation. The usable space reported to datasets keeps this width's ratio. */
  readonly createdDisks: number;
  /** Widths that later expansions gave it, with the first transaction group that is written in that width. */
  readonly widths: readonly { readonly fromTxg: number; readonly disks: number }[];
  readonly vdev: Vdev;
}

/** The placeholder for a removed vdev. `indirect` maps its blocks to their new locations; a `hole` was a log. */
export interface FormerTopLevel {
  readonly id: number;
  readonly former: 'indirect' | 'hole';
  /** The number of entries in the in-memory block mapping. */
  readonly mappings: number;
  /** The removed vdev's class. Default: normal. */
  readonly allocationClass?: AllocationClass;
}

/** A spare or a cache device of a pool. */
export interface AuxiliaryVdev {
  readonly leaf: LeafVdev;
  /** A cache device whose label was overwritten when it became a spare as well. */
  readonly isLabelLost?: boolean;
}
