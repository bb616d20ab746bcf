/** A minimal simulated copy of the cluster, with only the parts that determine quorum, fencing and failover time. */

import { DEFAULT_SEED } from '#course/start/start.ts';
import { clusterSubsystems, type World } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { createEngine, type Engine } from '#simulator/kernel/engine.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import type { Subsystem } from '#simulator/kernel/types.ts';
import { startUnit } from '#simulator/os/units.ts';
import { consensusMs, DEVICE_SYNC_TIMEOUT_MS, tokenMs } from '#simulator/quorum/timing.ts';
import { isQuorate, isRegrouping, shownRing } from '#simulator/quorum/views.ts';
import { type ClusterSpec, createWorld } from '#simulator/scenario.ts';
import type { Cluster } from '../assumptions.ts';
import type { Guest, Inventory } from '../inventory.ts';
import { qdeviceName } from '../report/failures.ts';
import { hardwareOf } from './hardware.ts';
import { disconnectedNics } from './networks.ts';

export interface LeanCopy {
  /** Simulates the faults. Without any, returns the present state. */
  readonly outcomeOf: (faults: readonly Fault[]) => FaultOutcome;
  /** The nodes with a probe: an HA guest without a disk, which arms the watchdog and which any node can start. */
  readonly armed: readonly string[];
  readonly master?: string;
}

/** Everything that the outcome of a fault depends on. */
interface Setup extends Pick<LeanCopy, 'armed'> {
  readonly spec: ClusterSpec;
  readonly presentFaults: readonly Fault[];
  /** The time to allow for corosync and the QDevice to agree on a new membership. */
  readonly regroupMs: number;
}

export interface FaultOutcome {
  /** The powered-on nodes, grouped by Corosync membership. */
  readonly partitions: readonly { readonly nodes: readonly string[]; readonly isQuorate: boolean }[];
  readonly fenced: readonly string[];
  readonly failoverS?: number;
}

const CRM = 'pve-ha-crm';
const FIRST_PROBE = 100;
/** The time from power-on until the probe guests run. */
const BOOT_MS = 150_000;
const STEP_MS = 5000;
/** Two rounds of the HA services, in which an armed node with quorum resets its watchdog. */
const ROUNDS_MS = 20_000;
/** The time limit for a failover. It exceeds the duration of a failover from the HA master's node. */
const FAILOVER_TIMEOUT_MS = 330_000;

function isActive({ isHa, isStopped, haState = isStopped ? 'stopped' : 'started' }: Guest): boolean {
  return isHa === true && ['started', 'busy', 'recovery', 'unknown'].includes(haState);
}

function haOf({
  nodes,
  guests,
  master,
  haFault,
  lacksQuorum,
}: Inventory): Pick<LeanCopy, 'armed' | 'master'> {
  if (haFault === 'disarmed' || haFault === 'noMaster' || lacksQuorum) return { armed: [] };
  const online = nodes.filter(({ isOffline }) => !isOffline);
  const armed = online
    .filter(
      ({ name, lrm }) => lrm === 'active' || guests.some((guest) => guest.node === name && isActive(guest)),
    )
    .map(({ name }) => name);
  const shown = guests.some(({ isHa }) => isHa) ? online.find(({ name }) => name === master) : undefined;
  return { armed, master: shown?.name ?? armed[0] };
}

/** The configuration files of the probes. If no node is armed, a stopped probe keeps the master active. */
function probeFiles(armed: readonly string[], master: string): Record<string, string> {
  const homes = armed.length > 0 ? armed : [master];
  const state = armed.length > 0 ? 'started' : 'stopped';
  return {
    ...Object.fromEntries(
      homes.map((node, at) => [`nodes/${node}/qemu-server/${FIRST_PROBE + at}.conf`, 'memory: 16\n']),
    ),
    'ha/resources.cfg': homes.map((_, at) => `vm: ${FIRST_PROBE + at}\n\tstate ${state}\n\n`).join(''),
  };
}

function engineOf(world: World, ...more: Subsystem<World>[]): Engine<World> {
  return createEngine(world, [...clusterSubsystems.map((make) => make()), ...more]);
}

/** Starts the CRM on the remaining nodes. Only the master's CRM starts at boot, so that it gets the manager lock. */
const startManagers: Subsystem<World> = {
  name: 'managers',
  resume(ctx) {
    for (const [host, { units }] of Object.entries(ctx.world.os)) {
      if (units[CRM]) units[CRM].enabled = true;
      startUnit(ctx, host, CRM);
    }
  },
};

function runningNodes({ hardware }: World): string[] {
  return Object.values(hardware.hosts)
    .filter(({ role, power }) => role === 'pve' && power === 'on')
    .map(({ name }) => name);
}

/** Whether the node's corosync membership has settled and its watchdog is either closed or was reset recently. */
function isStable(world: World, node: string): boolean {
  if (isRegrouping(world, node)) return false;
  const { watchdogs, isResetDue } = world.ha.hosts[node] ?? {};
  const isFed = ({ fedAtMs }: { fedAtMs: number }) =>
    isQuorate(world, node) && fedAtMs > world.kernel.nowMs - ROUNDS_MS;
  return !isResetDue && Object.values(watchdogs ?? {}).every(isFed);
}

function faultOutcomeOf(world: World, firstEvent: number, sinceMs: number): FaultOutcome {
  const events = world.events.slice(firstEvent);
  const running = runningNodes(world);
  const rings = new Map<string, string[]>();
  for (const node of running) {
    const ring = shownRing(world, node)?.memberIds.join() ?? `alone ${node}`;
    rings.set(ring, [...(rings.get(ring) ?? []), node]);
  }
  const recovery = events.find(({ type }) => type === 'guests.started');
  return {
    partitions: [...rings.values()].map((nodes) => ({
      nodes,
      isQuorate: nodes.some((node) => isQuorate(world, node)),
    })),
    fenced: running.filter((node) =>
      events.some(({ type, host }) => type === 'ha.watchdog-expired' && host === node),
    ),
    failoverS: recovery && Math.round((recovery.atMs - sinceMs) / 1000),
  };
}

/** Applies the faults to the World itself, and runs until membership, fencing and the first recovery are over. */
function settle(world: World, { armed, regroupMs }: Setup, faults: readonly Fault[]): FaultOutcome {
  const engine = engineOf(world);
  const [firstEvent, sinceMs] = [world.events.length, world.kernel.nowMs];
  for (const fault of faults) engine.apply({ kind: 'hardware.fault', fault });
  engine.runUntil(sinceMs + regroupMs);
  while (world.kernel.nowMs < sinceMs + 3 * regroupMs + FAILOVER_TIMEOUT_MS) {
    if (runningNodes(world).every((node) => isStable(world, node))) {
      const { partitions, fenced, failoverS } = faultOutcomeOf(world, firstEvent, sinceMs);
      const quorate = partitions.flatMap(({ nodes, isQuorate }) => (isQuorate ? nodes : []));
      const hasLostProbe = armed.some((node) => fenced.includes(node) || !quorate.includes(node));
      if (failoverS !== undefined || quorate.length === 0 || !hasLostProbe) break;
    }
    engine.runUntil(world.kernel.nowMs + STEP_MS);
  }
  return faultOutcomeOf(world, firstEvent, sinceMs);
}

function presentFaults(cluster: Cluster): Fault[] {
  const { inventory, assumptions } = cluster;
  const hosts = [
    ...inventory.nodes.filter(({ isOffline }) => isOffline).map(({ name }) => name),
    ...(assumptions.hasQdevice && inventory.isQdeviceSilent ? [qdeviceName(inventory)] : []),
  ];
  return [
    ...hosts.map((host): Fault => ({ kind: 'power-off', host })),
    ...disconnectedNics(cluster).map((card): Fault => ({ kind: 'unplug', ...card })),
  ];
}

function boot(setup: Setup): World {
  const world = createWorld(setup.spec, DEFAULT_SEED);
  engineOf(world, startManagers).runUntil(ROUNDS_MS);
  if (setup.presentFaults.length > 0) settle(world, setup, setup.presentFaults);
  return world;
}

/** The outcomes by setup and faults. Most changes to a paste or to the assumptions leave the setup as it is. */
const knownOutcomes = memoize(() => new Map<string, FaultOutcome>());

/** Simulates each list of faults once, and boots the cluster only if an outcome is not known yet. */
function simulatorOf(setup: Setup): LeanCopy['outcomeOf'] {
  const known = knownOutcomes(JSON.stringify(setup));
  let world: World | undefined;
  const simulate = (faults: readonly Fault[]) => {
    world ??= boot(setup);
    if (faults.length === 0) return faultOutcomeOf(world, world.events.length, 0);
    return settle(cloneWorld(world, ['events']), setup, faults);
  };
  return (faults) => {
    const key = JSON.stringify(faults);
    const outcome = known.get(key) ?? simulate(faults);
    known.set(key, outcome);
    return outcome;
  };
}

/** Builds the minimal simulated cluster, including the faults that the real one already has. */
export function leanCopy(cluster: Cluster): LeanCopy {
  const { armed, master } = haOf(cluster.inventory);
  const hardware = hardwareOf(cluster);
  const spec: ClusterSpec = {
    ...hardware,
    hosts: hardware.hosts.map((host) => ({
      ...host,
      disks: [],
      memoryBytes: undefined,
      disabledUnits: host.name === master ? [] : [CRM],
    })),
    pveFiles: master === undefined ? undefined : probeFiles(armed, master),
  };
  const { cluster: corosync } = hardware;
  const membershipMs = corosync ? tokenMs(corosync) + consensusMs(corosync) : 0;
  const regroupMs = membershipMs + ROUNDS_MS + (corosync?.device ? DEVICE_SYNC_TIMEOUT_MS : 0);
  const outcomeOf = simulatorOf({
    spec: { ...spec, runningForMs: BOOT_MS + membershipMs },
    presentFaults: presentFaults(cluster),
    armed,
    regroupMs,
  });
  return { armed, master, outcomeOf };
}
