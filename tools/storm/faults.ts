/** The random faults of a storm (a randomised fault test), each with its repair. */
import type { Fault } from '#simulator/hardware/types.ts';
import type { DrawInt, StormCluster } from './cluster.ts';

interface FaultWithRepair {
  readonly fault: Fault;
  /**
   * The fault input that undoes `fault`. Absent if none is needed, such as for a killed process that its unit
   * restarts.
   */
  readonly repair?: Fault;
}

export function pick<T>(draw: DrawInt, list: readonly [T, ...T[]]): T {
  return list[draw(0, list.length - 1)] ?? list[0];
}

export function pickNode(draw: DrawInt, { nodes }: StormCluster): string {
  return nodes[draw(0, nodes.length - 1)] ?? 'PMX1';
}

const NICS = ['eno1', 'eno2', 'eno3'] as const;
const NETWORKS = ['lan', 'corosync0', 'corosync1'] as const;
/** The two disks of each node's pool. */
const DISKS = ['nvme0n1', 'nvme1n1'] as const;
export const UNITS = ['corosync', 'pve-cluster', 'pve-ha-crm', 'pve-ha-lrm'] as const;
/** The host that runs the QDevice's server, corosync-qnetd. */
export const WITNESS = 'zeuge';

type FaultGenerator = (draw: DrawInt, cluster: StormCluster) => FaultWithRepair;

function powerLoss(host: string): FaultWithRepair {
  return { fault: { kind: 'power-off', host }, repair: { kind: 'power-on', host } };
}

function cutOneWay(draw: DrawInt, cluster: StormCluster): FaultWithRepair {
  const from = pickNode(draw, cluster);
  const others = cluster.nodes.filter((node) => node !== from);
  const path = { from, to: others[draw(0, others.length - 1)] ?? from, network: pick(draw, NETWORKS) };
  return { fault: { kind: 'cut-path', ...path }, repair: { kind: 'restore-path', ...path } };
}

function failDisk(draw: DrawInt, cluster: StormCluster): FaultWithRepair {
  const target = { host: pickNode(draw, cluster), disk: pick(draw, DISKS) };
  if (draw(0, 1) === 0)
    return { fault: { kind: 'pull-disk', ...target }, repair: { kind: 'plug-disk', ...target } };
  const errors = (percent: number): Fault => ({
    kind: 'disk-errors',
    ...target,
    readPercent: percent,
    writePercent: percent,
  });
  return { fault: errors(draw(1, 100)), repair: errors(0) };
}

/** Picks a disk and makes some of its reads fail. This fault applies to any disk at any time. */
export function drawReadErrors(draw: DrawInt, cluster: StormCluster): FaultWithRepair {
  const target = { host: pickNode(draw, cluster), disk: pick(draw, DISKS) };
  const repair = { kind: 'disk-errors', ...target, readPercent: 0, writePercent: 0 } as const;
  return { fault: { ...repair, readPercent: draw(1, 20) }, repair };
}

const FAULT_GENERATORS: readonly [FaultGenerator, ...FaultGenerator[]] = [
  (draw, cluster) => powerLoss(pickNode(draw, cluster)),
  (draw, cluster) => powerLoss(pickNode(draw, cluster)),
  (draw, cluster) => ({ fault: { kind: 'reset', host: pickNode(draw, cluster) } }),
  (draw, cluster) => {
    const card = { host: pickNode(draw, cluster), nic: pick(draw, NICS) };
    return { fault: { kind: 'unplug', ...card }, repair: { kind: 'plug', ...card } };
  },
  (draw) => {
    const name = pick(draw, NETWORKS);
    return { fault: { kind: 'switch-off', switch: name }, repair: { kind: 'switch-on', switch: name } };
  },
  cutOneWay,
  cutOneWay,
  (draw, cluster) => {
    const lone = pickNode(draw, cluster);
    const others = cluster.nodes.filter((name) => name !== lone);
    return { fault: { kind: 'partition', groups: [[lone], others] }, repair: { kind: 'heal' } };
  },
  (draw, cluster) => ({
    fault: { kind: 'kill-unit', host: pickNode(draw, cluster), unit: pick(draw, UNITS) },
  }),
  failDisk,
];

/** Additional faults for clusters with a QDevice. */
const QDEVICE_FAULT_GENERATORS: readonly [FaultGenerator, ...FaultGenerator[]] = [
  () => powerLoss(WITNESS),
  () => ({ fault: { kind: 'kill-unit', host: WITNESS, unit: 'corosync-qnetd' } }),
  (draw, cluster) => ({
    fault: { kind: 'kill-unit', host: pickNode(draw, cluster), unit: 'corosync-qdevice' },
  }),
];
/** One in this many faults affects the QDevice. */
const QDEVICE_FAULT_ONE_IN = 6;

/** Picks a random fault with its repair. */
export function drawFaultWithRepair(draw: DrawInt, cluster: StormCluster): FaultWithRepair {
  const affectsQdevice = cluster.hasDevice && draw(1, QDEVICE_FAULT_ONE_IN) === 1;
  return pick(draw, affectsQdevice ? QDEVICE_FAULT_GENERATORS : FAULT_GENERATORS)(draw, cluster);
}
