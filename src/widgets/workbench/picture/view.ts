/**
 * View models of the cluster and pool pictures, as localised plain data. Built in `model/`, rendered by the
 * components.
 */
import type { Input } from '#simulator/kernel/types.ts';
import type { Tone } from '../../ui/drawings/StatusIcon.tsx';

export type { Tone };

/** A part of a picture that has a status, such as a node, guest, cable or disk. */
export interface Item {
  /** Identifies the part in the fault model (`keyOf`). */
  readonly key: string;
  readonly label: string;
  /** Unambiguous name for screen readers and menus: `PMX1, disk sda`. */
  readonly name: string;
  readonly status: string;
  readonly tone: Tone;
}

export interface GuestItem extends Item {
  readonly vmid: string;
  readonly isReplica: boolean;
  /** Whether the guest is drawn as the course's shop. */
  readonly isShop: boolean;
  /** How far its shutter is up: 0 without a process, 1 with a booted system, and half in between. */
  readonly open: number;
  /** The HA badge: `HA`, followed by the state unless that is `started`, as in `HA fence`. */
  readonly ha?: string;
}

export interface HostItem extends Item {
  readonly isOn: boolean;
}

export interface DiskGroup {
  /** The ZFS pool that the disks belong to; absent for Ceph and unused disks. */
  readonly pool?: Item;
  readonly label: string;
  readonly disks: readonly Item[];
}

export type VoteToken = 'self' | 'node' | 'qdevice' | 'missing';

export interface NodeItem extends HostItem {
  readonly votes?: string;
  /** One for each expected vote. Absent where a node or the QDevice has several votes. */
  readonly tokens?: readonly VoteToken[];
  readonly warnings: readonly string[];
  readonly guests: readonly GuestItem[];
  readonly storage: readonly DiskGroup[];
}

/** A host that is not a cluster node: a QDevice or a storage server. */
export interface WitnessItem extends HostItem {
  /** For each node, whether it reaches the QDevice and counts its vote. Empty while no QDevice is configured. */
  readonly links: readonly boolean[];
  /** Set if the host is a storage server, which is drawn in the same place as a QDevice. */
  readonly isStorage?: true;
}

export interface CableItem extends Item {
  /** The index of the cable's node. */
  readonly column: number;
  readonly isUnplugged: boolean;
}

export interface NetworkItem extends Item {
  /** The cables from the nodes to this network. */
  readonly cables: readonly CableItem[];
}

export interface Counter {
  /** `replicated` is the age of a working job's replica. `unreplicated` is the data at risk when no job works. */
  readonly id: 'downtime' | 'replicated' | 'unreplicated' | 'lost';
  readonly label: string;
  readonly ms: number;
  /** The words before and after a time in the past, as in `vor 16 s` and `16 s ago`. */
  readonly around?: readonly string[];
  readonly tone?: Tone;
  /** When the downtime ended, in virtual time. */
  readonly untilAtMs?: number | undefined;
}

export interface Summary {
  /** Identifies the status sentence. It stays the same while only the numbers in the text change. */
  readonly key: string;
  readonly text: string;
  readonly counters: readonly Counter[];
}

export interface ClusterView {
  readonly nodes: readonly NodeItem[];
  readonly witnesses: readonly WitnessItem[];
  readonly networks: readonly NetworkItem[];
  /** The replication arrow, which is drawn only in a cluster of two nodes. */
  readonly replication?: {
    readonly toFirst: boolean;
    readonly toSecond: boolean;
    readonly tone: Tone;
    readonly label: string;
  };
  /** The status sentence and the counters; absent while concealed. */
  readonly summary?: Summary;
}

export interface PoolDisk extends Item {
  /** Whether the disk has a fault menu. False for a file, or a device that is not one of the host's data disks. */
  readonly canFail: boolean;
  readonly notes: readonly string[];
}

export interface VdevItem {
  readonly label: string;
  /** The vdev's state; absent for groups without a state of their own: single disks, caches, spares. */
  readonly health?: Pick<Item, 'status' | 'tone'>;
  readonly disks: readonly PoolDisk[];
}

export interface PoolItem extends Item {
  readonly bars: readonly { readonly label: string; readonly percent: number; readonly tone: Tone }[];
  readonly notes: readonly string[];
  readonly vdevs: readonly VdevItem[];
}

export interface PoolView {
  readonly pools: readonly PoolItem[];
  readonly otherDisks: readonly VdevItem[];
}

export interface FaultAction {
  readonly label: string;
  readonly isRepair: boolean;
  readonly inputs: readonly Input[];
}
