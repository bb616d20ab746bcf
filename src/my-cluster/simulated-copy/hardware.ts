/** The hosts, networks, disks and corosync configuration of the simulated copy. */
import { diskName } from '#simulator/hardware/disk-name.ts';
import type { Disk } from '#simulator/hardware/types.ts';
import type { CorosyncConfig } from '#simulator/quorum/types.ts';
import type { ClusterSpec, HostSpec } from '#simulator/scenario.ts';
import { LAB, QDEVICE_VERSION } from '#simulator/scenarios/lab-world.ts';
import type { Cluster } from '../assumptions.ts';
import type { Guest, Inventory, Node, Pool, Vdev } from '../inventory.ts';
import { qdeviceName } from '../report/failures.ts';
import { physicalName, uniqueName } from '../resolve/names.ts';
import { SIMULATED_GUESTS_MAX } from './guests.ts';
import { networksOf } from './networks.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;
const SPARE_MEMORY_BYTES = 16 * GIB;
/** Disk space reserved per guest. A simulated guest writes half of this, however small the real one is. */
const GUEST_BYTES = 4 * GIB;

/** A ZFS pool member and the simulated disk that represents it. */
export interface CopiedDisk {
  readonly pool: Pool;
  readonly vdev: Vdev;
  readonly isFailed: boolean;
  /** The name of the physical disk. Partitions of one disk share it and fail together. */
  readonly physical: string;
  readonly disk: Disk;
}

export function disksOf({ inventory, assumptions }: Cluster, node: string): CopiedDisk[] {
  const members = inventory.pools
    .filter((pool) => pool.node === node)
    .flatMap((pool) =>
      pool.vdevs.flatMap((vdev) =>
        vdev.disks.map((disk) => ({ pool, vdev, ...disk, physical: physicalName(disk.name) })),
      ),
    );
  const own = new Set(
    members.map(({ physical }) => physical).filter((name) => /^(?:sd[a-z]{1,2}|nvme\d{1,2}n1)$/.test(name)),
  );
  const [devices, ids] = [new Set(own), new Set<string>()];
  const dataBytesMin = GIB + GUEST_BYTES * Math.min(inventory.guests.length, SIMULATED_GUESTS_MAX);
  let place = 0;
  const freeDevice = () => {
    while (devices.has(diskName(place))) place++;
    return uniqueName(diskName(place), devices);
  };
  return members.map(({ pool, vdev, physical, isFailed = false, sizeBytes = assumptions.diskGb * 1e9 }) => {
    const device = own.delete(physical) ? physical : freeDevice();
    const byId = uniqueName(
      /^(?:ata|scsi|wwn|nvme|usb|virtio)-/.test(physical) ? physical : `ata-${physical}`,
      ids,
    );
    const disk = {
      device,
      byId,
      sizeBytes: Math.max(vdev.class === 'data' ? dataBytesMin : GIB, sizeBytes - (sizeBytes % 4096)),
      sectorBytes: 512,
    };
    return { pool, vdev, physical, isFailed, disk };
  });
}

function isIpv4(text: string): boolean {
  return (
    /^(?:(?:25[0-4]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.|$)){4}$/.test(text) && !/^(?:0|127)\.|\.0?$/.test(text)
  );
}

const subnetOf = (address: string) => address.slice(0, address.lastIndexOf('.'));

/**
 * Returns an address on the link for each node, followed by one for the QDevice. The pasted addresses are used if
 * they form a /24 of their own; otherwise substitutes are generated.
 */
function addressesOf({ inventory }: Cluster, link: number | undefined, subnets: Set<string>): string[] {
  const pasted = inventory.nodes.map(({ addresses }) => (link === undefined ? '' : (addresses[link] ?? '')));
  let subnet = subnetOf(pasted[0] ?? '');
  const isUsable =
    !subnets.has(subnet) &&
    new Set(pasted).size === pasted.length &&
    pasted.every((each) => isIpv4(each) && subnetOf(each) === subnet);
  for (let third = 0; !isUsable && (third === 0 || subnets.has(subnet)); third++) subnet = `198.18.${third}`;
  subnets.add(subnet);
  const nodes = isUsable ? pasted : pasted.map((_, at) => `${subnet}.${11 + at}`);
  const candidates = [
    inventory.qdeviceAddress ?? '',
    ...Array.from({ length: 40 }, (_, at) => `${subnet}.${200 + at}`),
  ];
  return [
    ...nodes,
    candidates.find((each) => isIpv4(each) && subnetOf(each) === subnet && !nodes.includes(each)) ?? '',
  ];
}

function corosyncOf(
  { inventory, assumptions }: Cluster,
  links: readonly (readonly string[])[],
  host: string,
): CorosyncConfig {
  const { name, nodes, isLms, tokenMs, consensusMs, tokenCoefficientMs, twoNode, autoTieBreaker } = inventory;
  const device = isLms
    ? ({ host, algorithm: 'lms', tls: 'on' } as const)
    : ({ host, algorithm: 'ffsplit', tls: 'on', votes: 1 } as const);
  return {
    clusterName: name,
    configVersion: nodes.length,
    linkNumbers: links.map((_, link) => link),
    nodes: nodes.map((node, at) => ({
      name: node.name,
      nodeId: node.id,
      votes: node.votes,
      addresses: Object.fromEntries(links.map((addresses, link) => [link, addresses[at] ?? ''])),
    })),
    tokenMs,
    tokenCoefficientMs,
    consensusMs,
    // Corosync refuses to combine these options with a QDevice.
    ...(assumptions.hasQdevice
      ? { device }
      : { twoNode: twoNode || undefined, autoTieBreaker: autoTieBreaker || undefined }),
  };
}

/** The node's real RAM, unless the copy needs more to start all of the node's guests at once. */
function memoryOf({ guests }: Inventory, { name, memoryMib }: Node): number {
  const total = (own: readonly Guest[]) => own.reduce((sum, guest) => sum + guest.memoryMib * MIB, 0);
  if (memoryMib === undefined) return total(guests) + SPARE_MEMORY_BYTES;
  const vms = guests.filter(
    ({ node, type, storages }) => node === name && (type === 'vm' || storages.length === 0),
  );
  // A simulated VM uses less than half of its memory.
  const needed = total(vms) / 2 + vms.length * 128 * MIB + 2 * GIB;
  return Math.max(memoryMib * MIB, needed, ...vms.map((vm) => vm.memoryMib * MIB));
}

export function hardwareOf(cluster: Cluster): ClusterSpec {
  const {
    inventory,
    assumptions: { hasQdevice },
  } = cluster;
  const subnets = new Set<string>();
  const networks = networksOf(cluster).map((network) => ({
    ...network,
    addresses: addressesOf(cluster, network.link, subnets),
  }));
  const hosts = inventory.nodes.map(
    (node, at): HostSpec => ({
      name: node.name,
      role: 'pve',
      addresses: Object.fromEntries(networks.map((network) => [network.name, network.addresses[at] ?? ''])),
      memoryBytes: memoryOf(inventory, node),
      disks: disksOf(cluster, node.name).map(({ disk }) => disk),
      ...(hasQdevice
        ? {
            packages: { 'corosync-qdevice': QDEVICE_VERSION },
            enabledUnits: node.lacksQdevice ? [] : ['corosync-qdevice'],
          }
        : {}),
    }),
  );
  const toQdevice = networks.find((network) => network.hasQdevice);
  const qdeviceAddress = toQdevice?.addresses.at(-1) ?? '';
  const qdevice: HostSpec = {
    name: qdeviceName(inventory),
    role: 'witness',
    addresses: { [toQdevice?.name ?? '']: qdeviceAddress },
    packages: { 'corosync-qnetd': QDEVICE_VERSION },
  };
  const links = networks
    .filter(({ link }) => link !== undefined)
    .sort((one, other) => (one.link ?? 0) - (other.link ?? 0));
  return {
    name: `own-${inventory.name}`,
    startEpochMs: LAB.startEpochMs,
    networks: networks.map(({ name, label, prefixLength, nic }) => ({ name, label, prefixLength, nic })),
    hosts: hasQdevice ? [...hosts, qdevice] : hosts,
    cluster: corosyncOf(
      cluster,
      links.map(({ addresses }) => addresses),
      qdeviceAddress,
    ),
  };
}
