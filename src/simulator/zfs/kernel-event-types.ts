/** Types of the events that the kernel module posts to the event daemon and `zpool events` (`zfs_zevent`). */
import type { ErrorCounts, VdevState } from './vdev/types.ts';

/** Events of a pool or a vdev (sys/sysevent/eventdefs.h). */
type SystemEvent =
  | 'config_sync'
  | 'pool_create'
  | 'pool_destroy'
  | 'pool_export'
  | 'pool_import'
  | 'pool_reguid'
  | 'resilver_finish'
  | 'resilver_start'
  | 'scrub_abort'
  | 'scrub_finish'
  | 'scrub_paused'
  | 'scrub_resume'
  | 'scrub_start'
  | 'vdev_add'
  | 'vdev_attach'
  | 'vdev_clear'
  | 'vdev_online'
  | 'vdev_remove'
  | 'vdev_remove_aux'
  | 'vdev_remove_dev'
  | 'vdev_spare';

/**
 * The class of an event. `sysevent` reports an operation, `resource` a change of device state, and `ereport` an
 * error.
 */
export type EventClass =
  | `sysevent.fs.zfs.${SystemEvent}`
  | `resource.fs.zfs.${'removed' | 'statechange'}`
  | `ereport.fs.zfs.${'checksum' | 'data' | 'io' | 'io_failure'}`;

export interface EventVdev {
  readonly guid: string;
  /** The vdev type, such as `disk`, `file` or `mirror`. */
  readonly type: string;
  readonly path?: string;
  readonly state: VdevState;
  readonly ashift: number;
  readonly errors: ErrorCounts;
  readonly parent: { readonly guid: string; readonly type: string };
}

/** The request that failed. */
export interface EventRequest {
  readonly error: 'checksum' | 'io';
  readonly type: 'read' | 'write';
  readonly isScrub: boolean;
  /** Position on the device; absent if the error is not attributed to one device. */
  readonly place?: { readonly offsetBytes: number; readonly sizeBytes: number };
  /** The block's logical address: object set, object, indirection level and block number. */
  readonly block: {
    readonly objectSet: number;
    readonly object: number;
    readonly level: number;
    readonly block: number;
  };
}

/**
 * The part of an event shown in the system log. It outlasts the kernel's list, which a boot or `zpool events -c`
 * clears.
 */
export interface LoggedEvent {
  readonly poolState: KernelEvent['pool']['state'];
  readonly device?: {
    readonly path: string;
    readonly state: VdevState;
    /** The underlying disk and the device's offset on it. */
    readonly disk?: { readonly name: string; readonly startBytes: number };
  };
  readonly request?: EventRequest;
  /** The pid of the event daemon; absent while it is not running. */
  readonly daemonPid?: number;
}

export type LoadContext = 'none' | 'create' | 'import';

export interface KernelEvent {
  /** Sequence number since the module was loaded. */
  readonly id: number;
  readonly atMs: number;
  readonly class: EventClass;
  readonly pool: {
    readonly name: string;
    readonly guid: string;
    readonly state: 'active' | 'exported' | 'destroyed';
    readonly failmode: string;
    /** Whether the pool is being created or imported (`spa_load_state_t`). */
    readonly context: LoadContext;
    readonly spares: readonly { readonly path: string; readonly guid: string }[];
  };
  readonly vdev?: EventVdev;
  /** The device's previous state, for `resource.fs.zfs.statechange`. */
  readonly lastState?: VdevState;
  readonly request?: EventRequest;
}
