/** The shop's cluster in the simulator, with a chosen HA master, for playing the faults of picture questions. */
import { simulationOf } from '#course/start/simulation.ts';
import { createShellEngine } from '#course/three-architectures/start.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { isReachedByClients } from '#simulator/guests/client-reach.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { customClusterSpec } from '#simulator/scenarios/custom-cluster.ts';

/** Offsets within the ten-second rounds of the HA services, and within a replication interval. */
const PHASES_MS = [0, 63_300, 136_700];
export const WITNESS = 'zeuge';
export const NICS = { lan: 'eno1', link1: 'eno2', link2: 'eno3' };
export const powerOff = (host) => ({ kind: 'power-off', host });
export const unplug = (host, nic) => ({ kind: 'unplug', host, nic });

/** `links` counts Corosync's own links. Without any, it uses the LAN. */
function specOf({ nodes, hasDevice, links }) {
  const spec = customClusterSpec({ nodes, topology: hasDevice ? 'qdevice' : 'cluster', ceph: 'none' });
  if (links === 2) return spec;
  const members = spec.cluster.nodes.map((node, at) => ({
    ...node,
    addresses: { 0: spec.hosts[at].addresses[links === 0 ? 'lan' : 'corosync0'] },
  }));
  return { ...spec, cluster: { ...spec.cluster, linkNumbers: [0], nodes: members } };
}

function build(design, master) {
  const { nodes, shop, ha, replica, priorities, disks = 2 } = design;
  const others = ['PMX1', 'PMX2', 'PMX3'].slice(0, nodes).filter((name) => name !== master);
  const haSetup = [
    ...others.map((name) => `${name}# systemctl stop pve-ha-crm`),
    'PMX1# ha-manager add vm:100 --state started',
    ...(priorities
      ? [`PMX1# ha-manager rules add node-affinity home --resources vm:100 --nodes ${priorities}`]
      : []),
    '@ advance 1m',
    ...others.map((name) => `${name}# systemctl start pve-ha-crm`),
  ];
  const guest = {
    id: 100,
    type: 'vm',
    name: 'shop',
    host: shop,
    memoryMib: 2048,
    storage: 'vmdata',
    diskGib: 1,
  };
  const { world } = simulationOf({
    cluster: specOf(design),
    workload: {
      pools: [{ name: 'tank', vdevs: disks === 2 ? 'mirror nvme0n1 nvme1n1' : 'nvme0n1', storage: 'vmdata' }],
      guests: [{ ...guest, ...(replica && { replication: { schedule: '*/5' } }) }],
    },
    setup: [`${shop}# qm set 100 --onboot 1`, ...(ha ? haSetup : []), '@ advance 1m'],
  });
  if (ha && masterOf(world) !== master) throw new Error(`${master} did not become the HA master.`);
  return world;
}

const servingNodes = (world) =>
  Object.entries(world.guests.running)
    .filter(
      ([host, guests]) =>
        guests[100]?.phase === 'up' && !guests[100].isHanging && isReachedByClients(world, host),
    )
    .map(([host]) => host);

function cached(cache, key, make) {
  const text = JSON.stringify(key);
  if (!cache.has(text)) cache.set(text, make());
  return cache.get(text);
}

function run(start, faults, ms) {
  const engine = createShellEngine(cloneWorld(start, ['events', 'output']));
  for (const fault of faults) engine.apply({ kind: 'hardware.fault', fault });
  engine.runUntil(start.kernel.nowMs + ms);
  return engine.world;
}

const [built, waiting, played] = [new Map(), new Map(), new Map()];

/**
 * Where the shop serves customers some minutes after the faults, with each HA master and timer phase. Returns the
 * different outcomes, each as a node's name or `none`. `earlier` are faults that have settled by then.
 */
export function shopOutcomes(design, earlier, faults, minutes) {
  const masters = design.ha ? ['PMX1', 'PMX2', 'PMX3'].slice(0, design.nodes) : ['PMX1'];
  const play = (master, phaseMs) => {
    const start = cached(built, [design, master], () => build(design, master));
    const before = cached(waiting, [design, master, earlier, phaseMs], () =>
      run(start, earlier, phaseMs + (earlier.length > 0 ? 180_000 : 0)),
    );
    if (servingNodes(before).join() !== design.shop)
      throw new Error('The shop is not open before the fault.');
    return servingNodes(run(before, faults, minutes * 60_000)).join() || 'none';
  };
  return cached(played, [design, earlier, faults, minutes], () => [
    ...new Set(masters.flatMap((master) => PHASES_MS.map((phaseMs) => play(master, phaseMs)))),
  ]);
}
