/** The parts of a cluster and the ways in which they can fail, as plain data. */
import type { HostMembership } from './membership.ts';
import type { ReplicationState } from './replication-state.ts';

/** Ways in which a part can fail. */
export type FailureKind =
  | 'power'
  | 'service'
  | 'cable'
  /** `sending`: the host's outgoing packets on a network are dropped. `hearing`: its incoming packets are. */
  | 'sending'
  | 'hearing'
  | 'disk'
  | 'errors'
  | 'space'
  | 'guest'
  | 'switch'
  | 'delay'
  | 'feed';

/** One way in which a part can fail. `isDone` is true while the failure is active. */
export interface FailureMode {
  readonly kind: FailureKind;
  /** The unit name for a `service`; otherwise the part's name. */
  readonly name: string;
  readonly isDone: boolean;
}

export type PartKind = 'host' | 'port' | 'disk' | 'pool' | 'guest' | 'switch' | 'feed';

/** A component that the user can select, break and repair. `harms` lists the ways in which it can fail. */
export interface Part {
  readonly kind: PartKind;
  /** The host that the part belongs to. Absent for shared parts, such as switches and power feeds. */
  readonly host?: string;
  /** The name of the device, pool, network, feed or host, or a guest's VMID. */
  readonly name: string;
  /** Display name. */
  readonly label: string;
  readonly harms: readonly FailureMode[];
}

/** A network card with its cable. */
export interface DrawnPort extends Part {
  /** The switch at the other end. */
  readonly switch: string;
  /**
   * The directions that still work: `sent` is outgoing only and `heard` incoming only. A dead direction is drawn
   * without its arrow.
   */
  readonly carries: 'both' | 'sent' | 'heard' | 'nothing';
}

export type GuestState = 'up' | 'booting' | 'stopped';

export interface DrawnGuest extends Part {
  readonly state: GuestState;
}

/** A replica of a guest's disks on another node. */
export interface DrawnCopy {
  /** The guest's label, such as `VM 100`. */
  readonly guest: string;
  readonly from: string;
  readonly to: string;
  /** The age of the replica's data. Absent without disks, or before the first run from the guest's current node. */
  readonly ageMs?: number;
  readonly state: ReplicationState;
  /** The seconds until the next attempt after a failed run, if one is planned. */
  readonly retryInS?: number | undefined;
  /** Whether these are the disks left behind when another node took over the guest. */
  readonly isLeft: boolean;
}

export interface DrawnDisk extends Part {
  /** The disk's `zpool` state if it is not online, or its OSD, such as `OSD 0`. */
  readonly note?: string;
}

export interface DrawnPool extends Part {
  /** The state as `zpool` prints it; absent while the host is off. */
  readonly state?: string;
  readonly disks: readonly DrawnDisk[];
}

export interface HostUnit {
  readonly kind: 'host' | 'witness';
  readonly part: Part;
  /** The network cards, in the order of the networks. */
  readonly ports: readonly DrawnPort[];
  /** The host's view of the membership. Absent if it is not a node. */
  readonly picture?: HostMembership;
  /** For a QDevice host: whether any node counts its vote. */
  readonly vote?: 'counted' | 'missing';
  /** The time until the watchdog resets the host. `isCertain`: the reset can no longer be prevented. */
  readonly reset?: { readonly inMs: number; readonly isCertain: boolean };
  /** The power feed that supplies the host. */
  readonly feed?: string;
  readonly guests: readonly DrawnGuest[];
  readonly copies: readonly DrawnCopy[];
  readonly pools: readonly DrawnPool[];
  /** The disks that are not in any pool. */
  readonly disks: readonly DrawnDisk[];
}

export interface SharedUnit {
  readonly kind: 'switch' | 'feed';
  readonly part: Part;
  readonly feed?: string;
}

export type Unit = HostUnit | SharedUnit;

/** The rack's units from top to bottom. */
export type Rack = readonly Unit[];

export function isHostUnit(unit: Unit): unit is HostUnit {
  return unit.kind === 'host' || unit.kind === 'witness';
}

/** Whether the part has no active failure. */
export function isIntact({ harms }: Part): boolean {
  return harms.every(({ isDone }) => !isDone);
}

/** A key that is unique among all parts. */
export function keyOf({ kind, host = '', name }: Pick<Part, 'kind' | 'host' | 'name'>): string {
  return `${kind} ${host} ${name}`;
}

export function partsOf(unit: Unit): readonly Part[] {
  if (!isHostUnit(unit)) return [unit.part];
  const { part, guests, pools, disks, ports } = unit;
  return [part, ...guests, ...pools.flatMap((pool) => [pool, ...pool.disks]), ...disks, ...ports];
}

export function findPart(rack: Rack, key: string | undefined): Part | undefined {
  return rack.flatMap(partsOf).find((part) => keyOf(part) === key);
}
