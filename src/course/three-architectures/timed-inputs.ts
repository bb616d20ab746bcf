/** Translates the faults of a timeline into timed inputs for each architecture: hardware faults and typed commands. */
import type { Fault } from '#simulator/hardware/types.ts';
import type { Architecture } from './architectures.ts';
import type { ClusterParts } from './clusters.ts';
import type { FaultKind, TimedFault } from './timeline.ts';

/** A hardware fault or a command. `on: 'guest'` means the node that has VM 100 at that moment. */
export type TimelineAction = { readonly fault: Fault } | { readonly on: string; readonly line: string };
/** An action scheduled `atS` seconds after the start of the timeline. */
export type TimedInput = TimelineAction & { readonly atS: number };

/** The time until a spare part has arrived and is installed. */
export const REPAIR_S = 8 * 3600;
/**
 * The duration of a planned restart, from the command until the node is back. Simulated servers boot faster than real
 * ones, so they stay off for the remainder.
 */
const RESTART_S = 360;
const BOOT_S = 36;
/** How long a restored guest is inspected before it returns to service. */
const RESTORE_S = 900;
const HOUR_S = 3600;

type InputBuilder = (atS: number, parts: ClusterParts) => readonly TimedInput[];

function power(atS: number, host: string | undefined): readonly TimedInput[] {
  if (host === undefined) return [];
  return [
    { atS, fault: { kind: 'power-off', host } },
    { atS: atS + REPAIR_S, fault: { kind: 'power-on', host } },
  ];
}

const isolation: InputBuilder = (atS, { home, nics }) =>
  nics.flatMap((nic): TimedInput[] => [
    { atS, fault: { kind: 'unplug', host: home, nic } },
    { atS: atS + REPAIR_S, fault: { kind: 'plug', host: home, nic } },
  ]);

const restart: InputBuilder = (atS, { home }) => [
  { atS, on: home, line: 'poweroff' },
  { atS: atS + RESTART_S - BOOT_S, fault: { kind: 'power-on', host: home } },
];

/**
 * Stops the guest and rolls it back. With HA this uses `ha-manager`, because HA would restart a guest that is merely
 * stopped.
 */
function ransomware(isHa: boolean): InputBuilder {
  const requestState = (state: string) => `ha-manager set vm:100 --state ${state}`;
  return (atS) => {
    const hour = Math.floor(atS / HOUR_S);
    const rollback = `qm rollback 100 hour${hour}`;
    return [
      { atS: hour * HOUR_S, on: 'guest', line: `qm snapshot 100 hour${hour}` },
      { atS, on: 'guest', line: isHa ? requestState('stopped') : 'qm stop 100' },
      {
        atS: atS + RESTORE_S,
        on: 'guest',
        line: `${rollback} && ${isHa ? requestState('started') : 'qm start 100'}`,
      },
    ];
  };
}

const shared: Readonly<Partial<Record<FaultKind, InputBuilder>>> = {
  node: (atS, { home }) => power(atS, home),
  isolation,
  restart,
  disk: (atS, { home, disks }) => [{ atS, fault: { kind: 'pull-disk', host: home, disk: disks[0] } }],
};

const bitRot: InputBuilder = (atS, { home, disks }) => [
  { atS, fault: { kind: 'corrupt-disk', host: home, disk: disks[1], fromMib: 20, mib: 1000 } },
  { atS: atS + 60, on: home, line: 'zpool scrub tank' },
];

const cluster: Readonly<Partial<Record<FaultKind, InputBuilder>>> = {
  'other-node': (atS, { nodes }) => power(atS, nodes[1]),
  link: (atS, { home, linkNic }) =>
    linkNic === undefined ? [] : [{ atS, fault: { kind: 'unplug', host: home, nic: linkNic } }],
  ransomware: ransomware(true),
  'expected-votes': (atS, { nodes: [, on] }) =>
    on === undefined ? [] : [{ atS, on, line: 'pvecm expected 1' }],
};

/** The input builder for each architecture and fault. A fault without an entry does not apply to that architecture. */
const table: Readonly<Record<Architecture, Readonly<Partial<Record<FaultKind, InputBuilder>>>>> = {
  'single-node': { ...shared, 'bit-rot': bitRot, ransomware: ransomware(false) },
  'dual-node': {
    ...shared,
    ...cluster,
    'bit-rot': bitRot,
    witness: (atS, { witness }) =>
      witness === undefined ? [] : [{ atS, fault: { kind: 'power-off', host: witness } }],
    replication: (atS, { home }) => [{ atS, fault: { kind: 'kill-unit', host: home, unit: 'pvescheduler' } }],
  },
  ceph: {
    ...shared,
    ...cluster,
    // BlueStore detects the bad checksum, reads from another copy and repairs its own, so clients notice nothing.
    'bit-rot': (atS, { home, disks }) => [
      { atS, fault: { kind: 'corrupt-disk', host: home, disk: disks[0], fromMib: 20, mib: 1000 } },
    ],
  },
};

/** All inputs for this architecture, sorted by time. Empty if none of the faults applies. */
export function timedInputsOf(
  architecture: Architecture,
  faults: readonly TimedFault[],
  parts: ClusterParts,
): readonly TimedInput[] {
  return faults
    .flatMap(({ kind, atS }) => table[architecture][kind]?.(atS, parts) ?? [])
    .sort((a, b) => a.atS - b.atS);
}
