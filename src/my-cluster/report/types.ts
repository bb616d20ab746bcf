/** The failure table. A failure has an impact on nodes, networks and storage, from which each guest's outcome follows. */
import type { LocalResource } from '../inventory.ts';

export interface Failure {
  /** Unique, and the same before and after a fix: `node:pve1`, `cable:pve1:eno1`. */
  readonly id: string;
  /** `storage`: an external storage, or the disks below a node's LVM or directory storage. */
  readonly kind: 'node' | 'qdevice' | 'cable' | 'switch' | 'sharedSwitch' | 'disk' | 'osd' | 'storage';
  readonly node?: string;
  /** What a cable or switch carries: `LAN + Link 0`. */
  readonly network?: string;
  /** The port or bond of a cable, if the node's network configuration was read. */
  readonly port?: string;
  /** The corosync links that go down with it. */
  readonly links?: readonly number[];
  /** A bond has another cable. */
  readonly isBonded?: boolean;
  /** Interchangeable disks or OSDs. The first one fails. */
  readonly disks?: readonly string[];
  readonly pools?: readonly string[];
  readonly storages?: readonly string[];
  /** The cabling, layout or OSD is assumed, not read. */
  readonly isAssumed?: boolean;
}

export interface StorageImpact {
  readonly id: string;
  /** The affected nodes. */
  readonly nodes: readonly string[];
  /** `paused`: I/O resumes by itself. `stalled`: I/O hangs until the repair. `lost`: data is gone. */
  readonly state: 'paused' | 'stalled' | 'lost' | 'unknown';
  readonly pauseS?: number;
}

export interface Impact {
  /** `holds` if any node keeps quorum. `unknown` if that depends on votes or links that were not read. */
  readonly quorum: 'holds' | 'lost' | 'unknown';
  /** Nodes that are on but have no quorum in the end. */
  readonly withoutQuorum: readonly string[];
  /** Nodes that their watchdog has reset. */
  readonly fenced: readonly string[];
  readonly wasMaster: boolean;
  /** The ZFS pools of the failure's node. The state is `UNKNOWN` if the layout is unknown. */
  readonly pools: readonly { readonly name: string; readonly state: string }[];
  /** Nodes that clients no longer reach; with `bridges`, only the guests on those. */
  readonly cutOff: readonly { readonly node: string; readonly bridges?: readonly string[] }[];
  /** Storages other than ZFS. */
  readonly storages: readonly StorageImpact[];
  /** From the failure until HA starts the first guest of a failed or fenced node elsewhere; absent if it does not. */
  readonly failoverS?: number;
}

/** The reason why a guest stays down. */
export type DownReason =
  | 'notHa'
  | 'noQuorum'
  /** No other node is left. */
  | 'noNode'
  /** The node that HA picks has no replica, or a disk is on local storage. */
  | 'noDisk'
  /** A storage is restricted to other nodes, or inactive on the one that HA picks. */
  | 'noStorage'
  | 'noBridge'
  | 'noMemory'
  /** A strict rule, a restricted group or resource affinity leaves no node. */
  | 'rule'
  | 'tie'
  | 'locked'
  /** HA is disarmed or has no master. */
  | 'haOff'
  /** The resource is frozen, queued or in the state `error`. */
  | 'haState'
  /** The LRM of the node that HA picks is stopped. */
  | 'noLrm'
  /** It runs, but clients do not reach it. */
  | 'unreachable'
  | 'poolLost'
  /** Its Ceph or external storage hangs or has lost data. */
  | 'storage';

/** The uncertainty that makes a guest's outcome unknown. */
export type Doubt =
  | 'quorum'
  /** Whether it is an HA resource, or whether HA works. */
  | 'ha'
  /** Its configuration has a line that was not understood. */
  | 'config'
  /** Which storage it is on. */
  | 'storage'
  /** Whether that storage keeps working. */
  | 'storageState'
  /** Whether it has a replica. */
  | 'replication'
  /** It starts on only some of the nodes that HA may pick. */
  | 'target'
  | 'group'
  /** Another node may have the same file or device. */
  | 'tie'
  /** It starts, but needs more RAM than is free. */
  | 'memory'
  /** Which node it is on. */
  | 'node'
  | 'layout'
  | 'rootPool'
  | 'otherDisk';

interface Cause {
  /** The node that HA picks. */
  readonly node?: string;
  readonly storage?: string;
  readonly bridge?: string;
  readonly tie?: LocalResource;
}

export type Outcome =
  /** It keeps running, but its disk I/O pauses. */
  | { readonly kind: 'paused'; readonly downtimeS: number }
  | {
      readonly kind: 'back';
      readonly node: string;
      readonly downtimeS: number;
      /** The maximum data loss in seconds; absent if the age of the replica is unknown. */
      readonly lossS?: number;
      /** The replica is older than its schedule allows. */
      readonly isStale?: boolean;
      /** Other nodes that HA might pick instead, and on which the guest would not start. */
      readonly badTargets?: readonly string[];
    }
  /** `isOnlyCopy`: no other node or storage has its disks, so they are lost unless the failed part can be repaired. */
  | ({ readonly kind: 'down'; readonly reason: DownReason; readonly isOnlyCopy?: boolean } & Cause)
  /** `downtimeS`: in the best case. */
  | ({ readonly kind: 'unknown'; readonly doubt: Doubt; readonly downtimeS?: number } & Cause);

export interface Row {
  readonly failure: Failure;
  readonly impact: Impact;
  /** The affected guests. All other running guests are unaffected. */
  readonly guests: readonly { readonly id: number; readonly outcome: Outcome }[];
  /** Affected nodes that may have guests which the text does not show. */
  readonly unseen: readonly string[];
}

export type ReportPart =
  | { readonly kind: 'started'; readonly rows: number }
  | { readonly kind: 'row'; readonly row: Row }
  | { readonly kind: 'error'; readonly message: string };
