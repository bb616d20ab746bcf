/**
 * Builds the initial clusters of the architecture comparison: set up with ordinary commands, then run until they have
 * settled.
 */
import { shellSubsystems } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { createEngine, type Engine } from '#simulator/kernel/engine.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { simulationOf } from '../start/simulation.ts';
import type { GuestSpec, Start } from '../start/start.ts';
import type { Architecture } from './architectures.ts';
import { CLUSTERS, partsOf } from './clusters.ts';
import type { MasterLocation } from './timeline.ts';

export const GUEST = '100';

const VM: GuestSpec = {
  id: Number(GUEST),
  type: 'vm',
  name: 'web1',
  memoryMib: 2048,
  storage: 'vmdata',
  diskGib: 32,
};

/** A Ceph cluster already includes the VM. The other architectures get a ZFS mirror with the VM on it. */
export function architectureStart(architecture: Architecture, cluster: ClusterSpec): Start {
  const { home, disks } = partsOf(cluster);
  const migrateOnShutdown = `${home}# echo "ha: shutdown_policy=migrate" >> /etc/pve/datacenter.cfg`;
  if (architecture === 'ceph') {
    return { cluster, setup: [migrateOnShutdown, `${home}# ha-manager add vm:${GUEST} --state started`] };
  }
  const pools = [{ name: 'tank', vdevs: `mirror ${disks.join(' ')}`, storage: VM.storage }];
  const startOnBoot = `${home}# qm set ${GUEST} --onboot 1`;
  if (architecture === 'single-node')
    return { cluster, workload: { pools, guests: [VM] }, setup: [startOnBoot] };
  const guests = [{ ...VM, replication: { schedule: '*/5' }, ha: true }];
  return { cluster, workload: { pools, guests }, setup: [startOnBoot, migrateOnShutdown] };
}

/** The virtual time up to which a new cluster runs: twenty minutes past the hour, when a replication has just begun. */
const SETTLED_MS = 1_200_000;
const SEEDS_MAX = 64;

export function createShellEngine(world: ShellWorld): Engine<ShellWorld> {
  return createEngine(
    world,
    shellSubsystems.map((make) => make()),
  );
}

/** Types a command line on a host, opening a session first if necessary. */
export function typeLine(engine: Engine<ShellWorld>, host: string, text: string): void {
  const isOpen = (engine.world.shell.sessions[host]?.mode ?? 'closed') !== 'closed';
  if (!isOpen) engine.apply({ kind: 'shell.open', session: host, host });
  engine.apply({ kind: 'shell.line', session: host, text });
}

/** Builds the architecture's cluster with VM 100 on the first node. The seed determines the CRM master. */
export function buildWorld(
  architecture: Architecture,
  seed: number,
  cluster = CLUSTERS[architecture],
): ShellWorld {
  const engine = createShellEngine(simulationOf({ ...architectureStart(architecture, cluster), seed }).world);
  engine.runUntil(SETTLED_MS);
  return engine.world;
}

function buildWorldWithMaster(
  architecture: Architecture,
  master: MasterLocation,
  cluster: ClusterSpec,
): ShellWorld {
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const world = buildWorld(architecture, seed, cluster);
    const masterNode = masterOf(world);
    if (masterNode === undefined || (masterNode === partsOf(cluster).home) === (master === 'with-guest'))
      return world;
  }
  throw new Error(`In ${SEEDS_MAX} runs of ${architecture} the CRM master was never ${master}.`);
}

const built = new Map<string, ShellWorld>();

/**
 * Returns a copy of the architecture's cluster, with VM 100 on the first node and the CRM master in the requested
 * location.
 */
export function startWorld(
  architecture: Architecture,
  master: MasterLocation,
  cluster = CLUSTERS[architecture],
): ShellWorld {
  const key = JSON.stringify([architecture, master, cluster]);
  const world = built.get(key) ?? buildWorldWithMaster(architecture, master, cluster);
  built.set(key, world);
  return cloneWorld(world, ['events', 'output']);
}
