/** Builds the game's cluster in the simulator, and turns moves into its inputs. */
import type { ShellWorld } from '#shell/types.ts';
import { findDisk } from '#simulator/hardware/disks.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Engine } from '#simulator/kernel/engine.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { diskKey } from '#simulator/os/disks/block-devices.ts';
import { faultRefusal } from '#simulator/os/faults.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { poolByName } from '#simulator/zfs/pool-state.ts';
import { simulationOf } from '../../start/simulation.ts';
import type { Start } from '../../start/start.ts';
import { createShellEngine, GUEST, typeLine } from '../../three-architectures/start.ts';
import { brokenParts, type Game, NODES, type PartId, partOf, partsIn, type Safeguard } from './game.ts';

const DISKS = { 1: 'nvme0n1', 2: 'nvme1n1' } as const;
const NICS = { lan: 'eno1', 1: 'eno2', 2: 'eno3', replication: 'eno4' } as const;
const WITNESS = 'zeuge';
/** The first move comes three minutes after a replication run, and so does every later one. */
export const START_MS = 13 * 60_000;

/** The lab's pair, wired as the lessons advise: replication has a cable of its own. */
function clusterOf(has: (safeguard: Safeguard) => boolean): ClusterSpec {
  const { networks, hosts, cluster, ...lab } = presets[has('qdevice') ? 'pair-qdevice' : 'pair'];
  const oneLink = cluster && {
    ...cluster,
    linkNumbers: [0],
    nodes: cluster.nodes.map((node) => ({ ...node, addresses: { 0: node.addresses[0] ?? '' } })),
  };
  const corosync = has('link') ? cluster : oneLink;
  return {
    ...lab,
    ...(corosync ? { cluster: { ...corosync, ...(has('majority') ? {} : { twoNode: true }) } } : {}),
    networks: [...networks, { name: 'copy', label: 'Replication', prefixLength: 24, nic: NICS.replication }],
    hosts: hosts.map((host, at) =>
      host.role === 'pve' ? { ...host, addresses: { ...host.addresses, copy: `10.10.30.${11 + at}` } } : host,
    ),
  };
}

function startOf({ without }: Pick<Game, 'without'>): Start {
  const has = (safeguard: Safeguard): boolean => !without.includes(safeguard);
  const vdevs = has('mirror') ? `mirror ${DISKS[1]} ${DISKS[2]}` : DISKS[1];
  const shop = { id: Number(GUEST), type: 'vm', name: 'shop', memoryMib: 2048, diskGib: 32 } as const;
  const replication = has('replication') ? { replication: { schedule: '*/5' } } : {};
  return {
    cluster: clusterOf(has),
    workload: {
      pools: [{ name: 'tank', vdevs, storage: 'vmdata' }],
      guests: [{ ...shop, storage: 'vmdata', ha: has('ha'), ...replication }],
    },
    setup: [
      `PMX1# qm set ${GUEST} --onboot 1`,
      'PMX1# echo "migration: secure,network=10.10.30.0/24" >> /etc/pve/datacenter.cfg',
    ],
  };
}

const built = new Map<string, ShellWorld>();

/** An engine on the cluster before the first move. */
export function startEngine({ without }: Pick<Game, 'without'>): Engine<ShellWorld> {
  const key = without.filter((safeguard) => safeguard !== 'bond').join();
  let world = built.get(key);
  if (!world) {
    world = simulationOf(startOf({ without })).world;
    createShellEngine(world).runUntil(START_MS);
    built.set(key, world);
  }
  return createShellEngine(cloneWorld(world, ['events', 'output']));
}

/** The simulator has no bond. A bond is its one LAN card, which has a cable as long as one of the two is whole. */
function faultOf(game: Game, move: PartId): Fault {
  const { kind, node: host = NODES[0], number = 1 } = partOf(move);
  const broken = brokenParts(game);
  const isBroken = broken.includes(move);
  const lan = partsIn(game).filter((id) => partOf(id).kind === 'lan' && partOf(id).node === host);
  const [power, cable] = isBroken ? (['power-off', 'unplug'] as const) : (['power-on', 'plug'] as const);
  switch (kind) {
    case 'node':
      return { kind: power, host };
    case 'qdevice':
      return { kind: power, host: WITNESS };
    case 'qdeviceCable':
      return { kind: cable, host: WITNESS, nic: NICS.lan };
    case 'lan':
      return { kind: lan.every((id) => broken.includes(id)) ? 'unplug' : 'plug', host, nic: NICS.lan };
    case 'link':
      return { kind: cable, host, nic: NICS[number] };
    case 'replication':
      return { kind: cable, host, nic: NICS.replication };
    case 'disk':
      return { kind: isBroken ? 'pull-disk' : 'plug-disk', host, disk: DISKS[number] };
  }
}

/** Applies the game's last move. A broken disk is erased, so that it comes back as an empty one. */
export function applyMove(engine: Engine<ShellWorld>, game: Game, move: PartId): void {
  const fault = faultOf(game, move);
  // The simulator refuses a fault that changes nothing, as when one cable of a bond is cut.
  if (faultRefusal(engine.world, fault) === undefined) engine.apply({ kind: 'hardware.fault', fault });
  if (fault.kind !== 'pull-disk') return;
  const mib = Math.floor((findDisk(engine.world, fault.host, fault.disk)?.sizeBytes ?? 0) / 2 ** 20);
  engine.apply({ kind: 'hardware.fault', fault: { ...fault, kind: 'corrupt-disk', fromMib: 0, mib } });
}

/** The node's disks that hold its pool. Without any, its data is gone. */
export const poolDisksOf = (world: ShellWorld, node: string): readonly string[] =>
  (world.hardware.hosts[node]?.disks ?? [])
    .filter((disk) => world.zfs[node]?.labels[diskKey(disk)]?.length)
    .map(({ device }) => device);

/** Takes the next step with a new disk, as an administrator would. Only a restart unloads a pool that has no disks. */
export function setUpNewDisk(engine: Engine<ShellWorld>, { without }: Game, host: string): void {
  const { world } = engine;
  const used = poolDisksOf(world, host);
  const bays = without.includes('mirror') ? [DISKS[1]] : Object.values(DISKS);
  const disk = bays.find((bay) => !used.includes(bay) && !findDisk(world, host, bay)?.isPulled);
  if (!disk || world.os[host]?.boot !== 'up') return;
  if (used[0]) typeLine(engine, host, `zpool detach tank ${disk}; zpool attach -f tank ${used[0]} ${disk}`);
  else if (poolByName(world, host, 'tank'))
    engine.apply({ kind: 'hardware.fault', fault: { kind: 'reset', host } });
  else typeLine(engine, host, `zpool create -f -o ashift=12 tank ${disk}`);
}
