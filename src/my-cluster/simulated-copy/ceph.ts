/**
 * Sets up Ceph in the simulated copy of the user's cluster, with the pasted monitors, OSDs and pools or Proxmox VE's
 * defaults.
 */
import type { CephSpec } from '#simulator/ceph/spec.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { cephPackages, labCeph } from '#simulator/scenarios/lab-ceph.ts';
import type { Cluster } from '../assumptions.ts';
import type { Inventory, Storage } from '../inventory.ts';
import type { Failure } from '../report/types.ts';
import { failedOsd, monitorsOf, osdsOf, type PlacedOsd, poolsOf } from './ceph-layout.ts';
import { networksOf } from './networks.ts';

const OSD_BYTES = 2 ** 46;
/**
 * This limit and the next two keep within the simulator's `Start` schema: at most 500 OSDs, and 32 pools of up to ten
 * copies.
 */
const OSDS_PER_NODE_MAX = 15;
const POOLS_MAX = 32;
const COPIES_MAX = 10;
/** Objects per pool. Kept low, so that recovery during the setup is short. */
const OBJECTS = 128;
const OBJECT_BYTES = 4 * 2 ** 20;
const GROUPS_PER_OSD = 8;
const GROUPS_MAX = 256;

const deviceOf = ({ id }: PlacedOsd) => `nvme${100 + id}n1`;
const cephStorages = ({ storages }: Inventory) => storages.filter(({ kind }) => kind === 'ceph');

/**
 * Selects the OSDs to simulate. If a node has too many, one working OSD of each class and those that are down or out
 * take priority.
 */
function simulatedOsds(inventory: Inventory): PlacedOsd[] {
  const byNode = Map.groupBy(osdsOf(inventory), ({ node }) => node);
  const kept = [...byNode.values()].flatMap((own) => {
    const working = own.filter(({ isDown, isOut }) => !isDown && !isOut);
    const firsts = [...Map.groupBy(working, (osd) => osd.class).values()].flatMap(([first]) => first ?? []);
    const broken = own.filter((osd) => !working.includes(osd));
    return [...new Set([...firsts, ...broken, ...working])].slice(0, OSDS_PER_NODE_MAX);
  });
  return kept.sort((one, other) => one.id - other.id);
}

function simulatedPools(inventory: Inventory, osdCount: number): CephSpec['pools'] {
  const needed = cephStorages(inventory).flatMap((storage) => poolsOf(inventory, storage));
  const pgCount = Math.min(GROUPS_MAX, 2 ** Math.ceil(Math.log2(Math.max(32, GROUPS_PER_OSD * osdCount))));
  return [...new Map(needed.map((pool) => [pool.name, pool])).values()]
    .slice(0, POOLS_MAX)
    .map(({ name, size, minSize }) => ({
      name,
      size: Math.min(size, COPIES_MAX),
      minSize: Math.min(minSize, size, COPIES_MAX),
      pgCount,
      application: 'rbd',
      autoscale: 'off',
      objects: OBJECTS,
      storedBytes: OBJECTS * OBJECT_BYTES,
      writtenObjectsPerSecond: 0,
    }));
}

/**
 * Returns the name of the storage's simulated pool. If the storage needs several, it is the one that tolerates the
 * fewest failures.
 */
export function cephPoolOf({ inventory }: Cluster, storage: Storage): string {
  const [weakest] = poolsOf(inventory, storage).toSorted(
    (one, other) => one.size - one.minSize - (other.size - other.minSize),
  );
  const names = simulatedPools(inventory, 1).map(({ name }) => name);
  return names.find((name) => name === weakest?.name) ?? names[0] ?? '';
}

/**
 * Returns the monitors to simulate. The simulator cannot stop a single monitor, so one that is down gets an address
 * that no host has.
 */
function simulatedMonitors(inventory: Inventory, spec: ClusterSpec, network: string): CephSpec['monitors'] {
  const witness = spec.hosts.find(({ role }) => role === 'witness');
  const monitors = monitorsOf(inventory).flatMap(({ node, isDown = false }, at) => {
    const host = spec.hosts.find(({ name }) => name === node) ?? witness;
    const address = host?.addresses[network];
    const isOffline = inventory.nodes.some(({ name, isOffline }) => name === node && isOffline);
    const isStopped = isDown && !isOffline;
    return host && address
      ? { host: host.name, address: isStopped ? `198.19.0.${at + 1}` : address, isStopped }
      : [];
  });
  return monitors
    .sort((one, other) => Number(one.isStopped) - Number(other.isStopped))
    .map(({ host, address }) => ({ host, address }));
}

export function withCeph(spec: ClusterSpec, cluster: Cluster): ClusterSpec {
  const { inventory } = cluster;
  const networks = networksOf(cluster);
  const id = cephStorages(inventory)[0]?.id ?? '';
  const own = networks.find(({ cables }) => cables.every(({ storages }) => storages.includes(id)));
  const network = (own ?? networks[0])?.name ?? '';
  const osds = simulatedOsds(inventory);
  const disksOn = (host: string) =>
    osds
      .filter(({ node }) => node === host)
      .map((osd) => ({
        device: deviceOf(osd),
        byId: `nvme-osd-${osd.id}`,
        sizeBytes: OSD_BYTES,
        sectorBytes: 512,
      }));
  return {
    ...spec,
    hosts: spec.hosts.map((host) =>
      host.role === 'pve'
        ? {
            ...host,
            disks: [...(host.disks ?? []), ...disksOn(host.name)],
            packages: { ...host.packages, ...cephPackages('9.2') },
          }
        : host,
    ),
    ceph: {
      fsid: labCeph([], {}).fsid,
      network: spec.hosts[0]?.addresses[network]?.replace(/\d+$/, '0/24') ?? '',
      monitors: simulatedMonitors(inventory, spec, network),
      disks: osds.map((osd) => ({
        id: osd.id,
        host: osd.node,
        device: deviceOf(osd),
        sizeBytes: OSD_BYTES,
        deviceClass: osd.class ?? 'ssd',
      })),
      pools: simulatedPools(inventory, osds.length),
    },
  };
}

/**
 * Returns the setup lines that bring the simulated Ceph into the pasted state. They wait for the data of OSDs that
 * are out to be recovered elsewhere.
 */
export function cephLines({ inventory }: Cluster): string[] {
  const osds = simulatedOsds(inventory);
  const offline = inventory.nodes.filter(({ isOffline }) => isOffline).map(({ name }) => name);
  const prompt = `${inventory.nodes[0]?.name}#`;
  const out = osds.filter(({ isOut }) => isOut).map(({ id }) => id);
  return [
    ...(inventory.ceph?.flags?.includes('noout') ? [`${prompt} ceph osd set noout`] : []),
    ...(out.length > 0 ? [`${prompt} ceph osd out ${out.join(' ')}`, '@ advance 2m'] : []),
    ...osds
      .filter(({ isDown, node }) => isDown && !offline.includes(node))
      .map((osd) => `@ fault pull-disk ${osd.node} ${deviceOf(osd)}`),
  ];
}

export function osdFaults({ inventory }: Cluster, failure: Failure): Fault[] {
  const id = failedOsd(inventory, failure);
  const osd = simulatedOsds(inventory).find((each) => each.id === id);
  return osd ? [{ kind: 'pull-disk', host: osd.node, disk: deviceOf(osd) }] : [];
}
