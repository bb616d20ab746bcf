/**
 * Generates random simulated clusters with common faults, and simulates failures on them as the ground truth for the
 * report.
 */
import * as fc from 'fast-check';
import { poolStateOf } from '#course/exercise/facts/pools.ts';
import type { GuestSpec, Start } from '#course/start/start.ts';
import { createShellEngine } from '#course/three-architectures/start.ts';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import type { Failure } from '#my-cluster/report/types.ts';
import type { ShellWorld } from '#shell/types.ts';
import { clientView, downtimeMs, missingRecords } from '#simulator/experiments/client-view.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { isQuorate } from '#simulator/quorum/views.ts';
import type { ClusterSpec, HostSpec } from '#simulator/scenario.ts';
import { customClusterSpec } from '#simulator/scenarios/custom-cluster.ts';
import { openShell } from '../support/shell.ts';

export const SHAPES = {
  pair: { nodes: 2, topology: 'cluster', ceph: 'none' },
  dualNode: { nodes: 2, topology: 'qdevice', ceph: 'none' },
  trio: { nodes: 3, topology: 'cluster', ceph: 'none' },
  fourWithQdevice: { nodes: 4, topology: 'qdevice', ceph: 'none' },
  ceph: { nodes: 3, topology: 'cluster', ceph: 'running' },
  cephOnLan: { nodes: 3, topology: 'cluster', ceph: 'running' },
  nas: { nodes: 3, topology: 'cluster', ceph: 'none' },
} as const;

const FIRST = 101;

/** The setup lines of each fault, and the assumptions that it makes false. Guest 101 is an HA VM on PMX1; 102 and 103 are on PMX2. */
export const FAULTS = {
  disarmed: { lines: ['PMX1# ha-manager crm-command disarm-ha freeze'], breaks: ['haWorks'] },
  lrmStopped: { lines: ['PMX1# systemctl stop pve-ha-lrm'], breaks: ['haWorks'] },
  maintenance: {
    lines: ['PMX1# ha-manager crm-command node-maintenance enable PMX2', '@ advance 3m'],
    breaks: ['haWorks'],
  },
  notManaged: { lines: ['PMX1# ha-manager remove vm:101'], breaks: [] },
  stopped: { lines: ['PMX1# ha-manager set vm:102 --state stopped'], breaks: ['running'] },
  pinned: {
    lines: ['PMX1# ha-manager rules add node-affinity pin --resources vm:101 --nodes PMX1 --strict 1'],
    breaks: ['noRules'],
  },
  apart: {
    lines: [
      'PMX1# ha-manager rules add resource-affinity apart --resources vm:101,vm:102 --affinity negative',
    ],
    breaks: ['noRules'],
  },
  keptTogether: {
    lines: [
      'PMX1# ha-manager rules add resource-affinity together --resources vm:102,vm:103 --affinity positive',
      '@ advance 3m',
    ],
    breaks: ['noRules'],
  },
  locked: { lines: ['PMX1# qm set 101 --lock create'], breaks: ['noTies'] },
  noReplica: { needs: 'zfs', lines: ['PMX1# pvesr delete 101-0', '@ advance 2m'], breaks: [] },
  jobDisabled: { needs: 'zfs', lines: ['PMX1# pvesr disable 102-0', '@ advance 20m'], breaks: [] },
  diskFailed: { needs: 'zfs', lines: ['@ fault pull-disk PMX2 sda'], breaks: ['poolCopy', 'poolMirror'] },
  osdDown: { needs: 'ceph', lines: ['PMX3# systemctl stop ceph-osd@2'], breaks: ['ceph'] },
  minSizeThree: { needs: 'ceph', lines: ['PMX1# ceph osd pool set vm_nvme min_size 3'], breaks: ['ceph'] },
  qdeviceOff: { needs: 'qdevice', lines: ['@ fault power-off zeuge'], breaks: ['allOnline'] },
  nodeOff: { needs: 'third', lines: ['@ fault power-off PMX3', '@ advance 4m'], breaks: ['allOnline'] },
} as const;

type FaultName = keyof typeof FAULTS;

export interface Design {
  readonly shape: keyof typeof SHAPES;
  readonly vdevs: string;
  readonly extras: readonly { type: 'vm' | 'ct'; place: number; isHa: boolean; minutes: number }[];
  readonly faults: readonly FaultName[];
  readonly seed: number;
}

function fits(name: FaultName, shape: Design['shape']): boolean {
  const { nodes, topology, ceph } = SHAPES[shape];
  const fault = FAULTS[name];
  const has = {
    zfs: ceph === 'none' && shape !== 'nas',
    ceph: ceph !== 'none',
    qdevice: topology === 'qdevice',
    third: nodes > 2,
  };
  return !('needs' in fault) || has[fault.needs];
}

const extra = fc.record({
  type: fc.constantFrom('vm', 'ct'),
  place: fc.nat(3),
  isHa: fc.boolean(),
  minutes: fc.constantFrom(0, 2, 15),
});
const names = <T extends object>(table: T) => Object.keys(table) as (keyof T)[];

export const brokenDesign: fc.Arbitrary<Design> = fc.constantFrom(...names(SHAPES)).chain((shape) =>
  fc.record({
    shape: fc.constant(shape),
    vdevs: fc.constantFrom(
      'mirror sda sdb',
      'mirror sda sdb mirror sdc sdd',
      'raidz2 sda sdb sdc sdd log sde',
      '-f mirror sda sdb special sdc',
    ),
    extras: fc.array(extra, { maxLength: 2 }),
    faults: fc.subarray(
      names(FAULTS).filter((name) => fits(name, shape)),
      { minLength: 1, maxLength: 2 },
    ),
    seed: fc.integer({ min: 1, max: 1000 }),
  }),
);

const FILER: HostSpec = {
  name: 'filer',
  role: 'storage',
  addresses: { lan: '192.0.2.30' },
  exports: ['/pve'],
};
const NAS =
  '\nnfs: nas\n\texport /pve\n\tpath /mnt/pve/nas\n\tserver 192.0.2.30\n\tcontent images,rootdir,backup\n';
const BACKUP_JOB = 'vzdump: nightly\n\tschedule 2:00\n\tall 1\n\tenabled 1\n\tstorage nas\n';

function specOf(shape: Design['shape']): ClusterSpec {
  const spec = customClusterSpec(SHAPES[shape]);
  if (shape !== 'cephOnLan' || !spec.ceph) return spec;
  const monitors = spec.hosts.map(({ name, addresses }) => ({ host: name, address: addresses.lan ?? '' }));
  return { ...spec, ceph: { ...spec.ceph, network: '192.0.2.0/24', monitors } };
}

export function startOf({ shape, vdevs, extras, faults, seed }: Design): Start {
  const { nodes, ceph } = SHAPES[shape];
  const spec = specOf(shape);
  const shared = ceph === 'none' ? shape === 'nas' && 'nas' : 'vm_nvme';
  const fixed = [0, 1, 1].map((place) => ({ type: 'vm', place, isHa: true, minutes: 5 }) as const);
  const guests = [...fixed, ...extras].map(
    ({ type, place, isHa, minutes }, at): GuestSpec => ({
      id: FIRST + at,
      type,
      name: `guest${at}`,
      host: `PMX${(place % nodes) + 1}`,
      memoryMib: 512,
      storage: shared || 'vmdata',
      diskGib: 8,
      ha: isHa,
      ...(minutes && !shared ? { replication: { schedule: `*/${minutes}` } } : {}),
    }),
  );
  const storages = spec.pveFiles?.['storage.cfg'] ?? 'dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl\n';
  // Disarming comes last, because HA accepts no commands after it.
  const ordered = [...faults].sort((one, other) => Number(one === 'disarmed') - Number(other === 'disarmed'));
  return {
    cluster: {
      ...spec,
      hosts: [...spec.hosts, FILER],
      pveFiles: { 'storage.cfg': storages + NAS, 'jobs.cfg': BACKUP_JOB },
    },
    seed,
    workload: { pools: shared ? [] : [{ name: 'tank', vdevs, storage: 'vmdata' }], guests },
    setup: [...ordered.flatMap((name) => [...FAULTS[name].lines, '@ advance 40s']), '@ advance 90s'],
  };
}

/** Runs the collection command of "My cluster" on PMX1 and returns the output that a user would paste. */
export function collect(base: ShellWorld): string {
  return openShell(base).type('PMX1', COLLECT_COMMAND, 90_000).text;
}

/**
 * Translates a failure from the report into a fault of the source cluster, whose networks and QDevice have other
 * names.
 */
export function faultOf(
  base: ShellWorld,
  { kind, node = '', links = [], disks = [] }: Failure,
): Fault | undefined {
  const network = links.length > 0 ? `corosync${links[0]}` : 'lan';
  const host = base.hardware.hosts[node];
  if (kind === 'qdevice') return base.hardware.hosts.zeuge && { kind: 'power-off', host: 'zeuge' };
  if (kind === 'storage' && !host) return { kind: 'power-off', host: FILER.name };
  if (kind === 'switch') return { kind: 'switch-off', switch: network };
  if (!host) return undefined;
  if (kind === 'node') return { kind: 'power-off', host: node };
  const nic = host.nics.find((each) => each.network === network)?.name;
  if (kind === 'cable') return nic ? { kind: 'unplug', host: node, nic } : undefined;
  const disk = host.disks.find(({ device, isOsd }) => (kind === 'osd' ? isOsd : device === disks[0]))?.device;
  return disk ? { kind: 'pull-disk', host: node, disk } : undefined;
}

/** Injects the fault and returns its effect on quorum, the pool and each guest that was responding. */
export function play(base: ShellWorld, fault: Fault) {
  const engine = createShellEngine(cloneWorld(base, ['events', 'output']));
  const sinceMs = base.kernel.nowMs;
  engine.apply({ kind: 'hardware.fault', fault });
  engine.runUntil(sinceMs + (fault.kind === 'pull-disk' ? 90_000 : 360_000));
  const { world } = engine;
  const hosts = Object.keys(world.hardware.hosts).filter((name) => name.startsWith('PMX'));
  const answering = Object.entries(base.guests.answering).flatMap(([id, spans]) =>
    spans.at(-1)?.untilAtMs === undefined ? [id] : [],
  );
  const guests = answering.map((id) => {
    const view = clientView(world, id, { sinceMs, untilMs: world.kernel.nowMs });
    const node = hosts.find(
      (name) =>
        world.guests.running[name]?.[id]?.phase === 'up' && world.hardware.hosts[name]?.power === 'on',
    );
    const hasRestarted =
      world.guests.running[node ?? '']?.[id]?.pid !== base.guests.running[node ?? '']?.[id]?.pid;
    const fate = view.isAnswered ? (hasRestarted ? 'back' : 'runs') : 'down';
    return { id: Number(id), fate, node, downtimeS: downtimeMs(view) / 1000, lossS: missingRecords(view) };
  });
  return {
    quorum: hosts.some((name) => world.hardware.hosts[name]?.power === 'on' && isQuorate(world, name))
      ? 'holds'
      : 'lost',
    pool: 'host' in fault ? poolStateOf(world, fault.host, 'tank') : undefined,
    guests,
  };
}
