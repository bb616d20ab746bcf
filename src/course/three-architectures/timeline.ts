/** A timeline of faults, which the comparison applies to every architecture. */

/** The possible faults. PMX1 is the node on which the guest initially runs. */
export const faultKinds = [
  /** PMX1 loses its power until it is repaired. */
  'node',
  /** PMX2 loses its power until it is repaired. */
  'other-node',
  /** The QDevice host loses its power, unnoticed. */
  'witness',
  /** One of the two Corosync links of PMX1 is unplugged. */
  'link',
  /** PMX1 keeps running, but every cable is out. */
  'isolation',
  /** A disk of PMX1 dies. */
  'disk',
  /** Data on a disk of PMX1 is silently corrupted; the next scrub reads it. */
  'bit-rot',
  /** Replication stops silently. */
  'replication',
  /** PMX1 is shut down for maintenance and is back after six minutes. */
  'restart',
  /** The guest's files are encrypted: it is stopped and rolled back to the last hourly snapshot. */
  'ransomware',
  /** An admin runs `pvecm expected 1` on PMX2. */
  'expected-votes',
] as const;
export type FaultKind = (typeof faultKinds)[number];

export interface TimedFault {
  readonly kind: FaultKind;
  /** Seconds since the start of the timeline. */
  readonly atS: number;
}

/** The initial location of the CRM master: on the guest's node or elsewhere. */
export const masterLocations = ['elsewhere', 'with-guest'] as const;
export type MasterLocation = (typeof masterLocations)[number];

export interface Timeline {
  /** The faults in chronological order. */
  readonly faults: readonly TimedFault[];
  readonly master: MasterLocation;
}

const MINUTE_S = 60;
const HOUR_S = 3600;
/** Time of the first fault, which is also the age of the last replication at that point. */
const FIRST_FAULT_S = 4 * MINUTE_S;

function timelineOf(...faults: readonly (readonly [kind: FaultKind, atS: number])[]): Timeline {
  return { faults: faults.map(([kind, atS]) => ({ kind, atS })), master: 'elsewhere' };
}

/** The eleven faults of lesson 3.2. */
export const faultPresets = {
  F1: timelineOf(['disk', FIRST_FAULT_S]),
  F2: timelineOf(['bit-rot', FIRST_FAULT_S]),
  F3: timelineOf(['node', FIRST_FAULT_S]),
  F4: { ...timelineOf(['node', FIRST_FAULT_S]), master: 'with-guest' },
  F5: timelineOf(['link', FIRST_FAULT_S]),
  F6: timelineOf(['isolation', FIRST_FAULT_S]),
  F7: timelineOf(['restart', FIRST_FAULT_S]),
  F8: timelineOf(['replication', FIRST_FAULT_S], ['node', 3 * HOUR_S + FIRST_FAULT_S]),
  F9: timelineOf(['witness', FIRST_FAULT_S], ['node', HOUR_S + FIRST_FAULT_S]),
  F10: timelineOf(['node', FIRST_FAULT_S], ['other-node', 4 * HOUR_S + FIRST_FAULT_S]),
  F11: timelineOf(['ransomware', 34 * MINUTE_S]),
} as const satisfies Record<string, Timeline>;

export type FaultPreset = keyof typeof faultPresets;

const isPreset = (name: string): name is FaultPreset => Object.hasOwn(faultPresets, name);
export const presetNames: readonly FaultPreset[] = Object.keys(faultPresets).filter(isPreset);
