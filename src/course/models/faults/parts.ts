/** The parts of a cluster and the ways in which they can fail, as plain data. */
import type { HostPicture } from './membership.ts';

/** Ways in which a part can fail. */
export type HarmKind =
  | 'power'
  | 'service'
  | 'cable'
  /** What it sends into a network does not arrive anywhere; `hearing`: what is sent to it does not arrive. */
  | 'sending'
  | 'hearing'
  | 'disk'
  | 'errors'
  | 'space'
  | 'guest'
  | 'switch'
  | 'delay'
  | 'feed';

export interface Harm {
  readonly kind: HarmKind;
  /** The unit of a `service`; otherwise what the part is called. */
  readonly name: string;
  readonly isDone: boolean;
}

export type PartKind = 'host' | 'port' | 'disk' | 'pool' | 'guest' | 'switch' | 'feed';

/** Something that can be taken in hand, broken and mended. */
export interface Part {
  readonly kind: PartKind;
  /** Absent for what all share. */
  readonly host?: string;
  /** Device, pool, number of a guest, network or feed; the host's own name. */
  readonly name: string;
  /** For people. */
  readonly label: string;
  readonly harms: readonly Harm[];
}

/** A network card with its cable. */
export interface DrawnPort extends Part {
  /** The switch at the other end. */
  readonly switch: string;
  /** What gets through: an arrow is missing where one direction is dead. */
  readonly carries: 'both' | 'sent' | 'heard' | 'nothing';
}

export type GuestState = 'up' | 'booting' | 'stopped';

export interface DrawnGuest extends Part {
  readonly state: GuestState;
}

/** A copy of a guest's disks that another node keeps. */
export interface DrawnCopy {
  /** `VM 100` */
  readonly guest: string;
  readonly from: string;
  readonly to: string;
  /** Absent before the first run from where the guest is now. */
  readonly ageMs?: number;
  /**
   * `late`: it should have been renewed by now. `frozen`: the node it comes from is not there to renew it.
   * `failed`: the last run failed. `blocked`: the source node is up, but cannot read the job.
   * `left`: the disks from when the guest was there itself; another node has taken over since.
   */
  readonly state: 'fresh' | 'late' | 'failed' | 'blocked' | 'frozen' | 'left' | 'disabled';
}

export interface DrawnDisk extends Part {
  /** Out of order in its pool, as `zpool` names it, or `OSD 0`. */
  readonly note?: string;
}

export interface DrawnPool extends Part {
  /** As `zpool` names it; absent while its host is off. */
  readonly state?: string;
  readonly disks: readonly DrawnDisk[];
}

export interface HostUnit {
  readonly kind: 'host' | 'witness';
  readonly part: Part;
  /** Its cards, in the order of the networks. */
  readonly ports: readonly DrawnPort[];
  /** Absent for a host that is no node. */
  readonly picture?: HostPicture;
  /** Of a QDevice: does any node count its vote? */
  readonly vote?: 'counted' | 'missing';
  /** When its watchdog resets it, if nothing changes; `isCertain`: whatever changes. */
  readonly reset?: { readonly inMs: number; readonly isCertain: boolean };
  /** The feed it hangs on. */
  readonly feed?: string;
  readonly guests: readonly DrawnGuest[];
  readonly copies: readonly DrawnCopy[];
  readonly pools: readonly DrawnPool[];
  /** In no pool. */
  readonly disks: readonly DrawnDisk[];
}

export interface SharedUnit {
  readonly kind: 'switch' | 'feed';
  readonly part: Part;
  readonly feed?: string;
}

export type Unit = HostUnit | SharedUnit;

/** From top to bottom. */
export type Rack = readonly Unit[];

export function isHostUnit(unit: Unit): unit is HostUnit {
  return unit.kind === 'host' || unit.kind === 'witness';
}

/** Is everything about it as it should be? */
export function isWhole({ harms }: Part): boolean {
  return harms.every(({ isDone }) => !isDone);
}

/** Names a part among all. */
export function keyOf({ kind, host = '', name }: Pick<Part, 'kind' | 'host' | 'name'>): string {
  return `${kind} ${host} ${name}`;
}

/** The parts of a unit. */
export function partsOf(unit: Unit): readonly Part[] {
  if (!isHostUnit(unit)) return [unit.part];
  const { part, guests, pools, disks, ports } = unit;
  return [part, ...guests, ...pools.flatMap((pool) => [pool, ...pool.disks]), ...disks, ...ports];
}

export function findPart(rack: Rack, key: string | undefined): Part | undefined {
  return rack.flatMap(partsOf).find((part) => keyOf(part) === key);
}
