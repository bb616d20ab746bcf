/**
 * The clusters for storms (randomised fault tests): two to five nodes with HA guests, whose disks are on replicated
 * ZFS or on Ceph.
 */

import { shellSubsystems, shellWorld } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { createEngine, type Engine } from '#simulator/kernel/engine.ts';
import { drawInt, textSeed } from '#simulator/kernel/random.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import type { KernelState } from '#simulator/kernel/types.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { customClusterSpec } from '#simulator/scenarios/custom-cluster.ts';
import {
  LAB,
  labCluster,
  labNode,
  labWitness,
  QDEVICE_VERSION,
  WITNESS_ADDRESS,
} from '#simulator/scenarios/lab-world.ts';
import { typeLine } from './typing.ts';

/** Returns a random integer from `min` to `max`, inclusive. */
export type DrawInt = (min: number, max: number) => number;

/** The number of prepared clusters. Each storm begins with a copy of one. */
const CLUSTER_COUNT = 24;
/**
 * Node counts, used in rotation. Two is the most frequent, because there a node may run alone and every vote counts.
 */
const NODE_COUNTS = [2, 3, 2, 4, 2, 3, 2, 5] as const;
/** The indexes of the clusters that use Ceph: three with three nodes and one with five. */
const CEPH_CLUSTER_INDEXES = [5, 13, 21, 23];
export const CEPH_POOL = 'vm_nvme';
const COMMAND_MS = 3000;
/** Time for the guests to start and for their first replication to finish. */
const SETTLED_MS = 300_000;
/** The HA service ids of the guests. The first has a disk, which is replicated to other nodes. */
export const GUESTS = ['vm:100', 'vm:101', 'ct:102'] as const;
export const VMID_WITH_DISK = '100';

const QDEVICE_NODE_OPTIONS = {
  packages: { 'corosync-qdevice': QDEVICE_VERSION },
  enabledUnits: ['corosync-qdevice'],
};

export interface StormCluster {
  readonly name: string;
  /** Names of the nodes, without the QDevice host. */
  readonly nodes: readonly string[];
  readonly hasDevice: boolean;
  readonly hasCeph: boolean;
}

/** Creates a random integer generator that is seeded by `text`. */
export function seededDraw(text: string): DrawInt {
  const streams: Pick<KernelState, 'seed' | 'streams'> = { seed: textSeed(text), streams: {} };
  return (min, max) => drawInt(streams, 'storm', min, max);
}

/** Returns the cluster layout for a seed. Two thirds of the layouts with an even number of nodes have a QDevice. */
export function clusterOf(seed: number): StormCluster {
  const at = seed % CLUSTER_COUNT;
  const count = NODE_COUNTS[at % NODE_COUNTS.length] ?? 2;
  const hasDevice = count % 2 === 0 && at % (2 * NODE_COUNTS.length) < NODE_COUNTS.length;
  const hasCeph = CEPH_CLUSTER_INDEXES.includes(at);
  return {
    name: `${count} nodes${hasDevice ? ' and a QDevice' : ''}${hasCeph ? ' with Ceph' : ''}`,
    nodes: Array.from({ length: count }, (_, index) => `PMX${index + 1}`),
    hasDevice,
    hasCeph,
  };
}

function specOf({ name, nodes, hasDevice, hasCeph }: StormCluster): ClusterSpec {
  if (hasCeph) return customClusterSpec({ nodes: nodes.length, topology: 'cluster', ceph: 'running' });
  const device = { host: WITNESS_ADDRESS, algorithm: 'ffsplit', tls: 'on', votes: 1 } as const;
  const witness = labWitness({ packages: { 'corosync-qnetd': QDEVICE_VERSION } });
  const hosts = nodes.map((_, at) => labNode(at + 1, hasDevice ? QDEVICE_NODE_OPTIONS : {}));
  return {
    name,
    ...LAB,
    hosts: [...hosts, ...(hasDevice ? [witness] : [])],
    cluster: labCluster(nodes.length, hasDevice ? device : undefined),
  };
}

/** The commands that set up a guest: disk, configuration, replication to at most two other nodes, and HA. */
function guestSetupCommands(sid: string, home: string, others: readonly string[]): readonly string[] {
  const [type, vmid] = sid.split(':');
  const file = `/etc/pve/nodes/${home}/${type === 'vm' ? 'qemu-server' : 'lxc'}/${vmid}.conf`;
  const basics = `echo 'memory: 2048' > ${file}`;
  const enable = `ha-manager add ${sid}`;
  if (vmid !== VMID_WITH_DISK) return [basics, enable];
  const disk = `vm-${vmid}-disk-0`;
  return [
    basics,
    `zfs create -s -V 4G tank/${disk}`,
    `printf 'scsi0: vmdata:${disk},size=4G\\n' >> ${file}`,
    ...others.slice(0, 2).map((node, at) => `pvesr create-local-job ${vmid}-${at} ${node} --schedule '*/30'`),
    enable,
  ];
}

function setUp(engine: Engine<ShellWorld>, { nodes, hasCeph }: StormCluster, draw: DrawInt): void {
  const type = (host: string, line: string) => {
    typeLine(engine, host, line);
    engine.runUntil(engine.world.kernel.nowMs + COMMAND_MS);
  };
  if (!hasCeph) {
    for (const node of nodes) type(node, 'zpool create tank mirror nvme0n1 nvme1n1');
    type('PMX1', "printf '\\nzfspool: vmdata\\n\\tpool tank\\n\\tsparse 1\\n' >> /etc/pve/storage.cfg");
  }
  for (const sid of GUESTS) {
    const home = nodes[draw(0, nodes.length - 1)] ?? 'PMX1';
    const others = nodes.filter((node) => node !== home);
    // The Ceph scenario already includes the guest with the disk.
    const exists = hasCeph && sid === `vm:${VMID_WITH_DISK}`;
    for (const line of exists ? [`ha-manager add ${sid}`] : guestSetupCommands(sid, home, others))
      type(home, line);
  }
  engine.runUntil(engine.world.kernel.nowMs + SETTLED_MS);
}

function makeWorld(cluster: StormCluster, at: number): ShellWorld {
  const world = shellWorld(specOf(cluster), at + 1);
  const engine = createEngine(
    world,
    shellSubsystems.map((make) => make()),
  );
  setUp(engine, cluster, seededDraw(`cluster ${at}`));
  return world;
}

const worldCache = new Map<number, ShellWorld>();

/** Returns the initial World for a seed's storm, in which the cluster has already run for a few minutes. */
export function startWorld(seed: number): ShellWorld {
  const at = seed % CLUSTER_COUNT;
  const first = worldCache.get(at) ?? makeWorld(clusterOf(seed), at);
  worldCache.set(at, first);
  const world = cloneWorld(first, ['events', 'output']);
  world.kernel.seed = textSeed(`storm ${seed}`);
  world.kernel.streams = {};
  return world;
}
