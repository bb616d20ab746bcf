/** The storage servers of the simulated copy. Every kind of external storage is an NFS export there. */
import type { ClusterSpec, HostSpec } from '#simulator/scenario.ts';
import type { Cluster } from '../assumptions.ts';
import type { Inventory, Storage } from '../inventory.ts';
import { qdeviceName } from '../report/failures.ts';
import { uniqueName } from '../resolve/names.ts';
import { networksOf } from './networks.ts';

/** The maximum number of simulated storage servers. More would not fit into the cluster picture. */
const SERVERS_MAX = 8;
const HOST_NAME = /^[a-z][a-z\d-]{0,30}$/i;

export interface Server {
  readonly name: string;
  readonly storages: readonly Storage[];
}

/** The servers of the external storages that guests use, those of running guests first. */
export function serversOf(inventory: Inventory): Server[] {
  const { nodes, guests, storages } = inventory;
  const byUse = guests.toSorted((one, other) => Number(!!one.isStopped) - Number(!!other.isStopped));
  const used = new Set(byUse.flatMap((guest) => [...guest.storages, ...(guest.fileStorages ?? [])]));
  const groups = new Map<string, Storage[]>();
  for (const id of used) {
    const storage = storages.find((each) => each.id === id && each.kind === 'external');
    const key = storage?.server ?? `/${id}`;
    if (storage) groups.set(key, [...(groups.get(key) ?? []), storage]);
  }
  const taken = new Set([...nodes.map(({ name }) => name), qdeviceName(inventory)]);
  const nameOf = (id = '') => uniqueName(HOST_NAME.test(id) ? id : 'nas', taken);
  return [...groups.values()]
    .slice(0, SERVERS_MAX)
    .map((own) => ({ name: nameOf(own[0]?.id), storages: own }));
}

export function serverOf(inventory: Inventory, storage: string | undefined): Server | undefined {
  return serversOf(inventory).find(({ storages }) => storages.some(({ id }) => id === storage));
}

export const nfsExportPath = ({ id }: Storage) => `/export/${id}`;

/** The pasted address if it fits into the subnet, or else the highest free one. */
function freeAddress(hosts: readonly HostSpec[], network: string, pasted = ''): string {
  const taken = hosts.flatMap(({ addresses }) => addresses[network] ?? []);
  const subnet = taken[0]?.replace(/\d+$/, '');
  const free = Array.from({ length: 254 }, (_, at) => `${subnet}${254 - at}`).filter(
    (address) => !taken.includes(address),
  );
  return free.includes(pasted) ? pasted : (free[0] ?? '');
}

export function withServers(cluster: Cluster, spec: ClusterSpec): ClusterSpec {
  const networks = networksOf(cluster);
  const hosts = [...spec.hosts];
  for (const { name, storages } of serversOf(cluster.inventory)) {
    const [first] = storages;
    const network = networks.find((each) => each.storages.includes(first?.id ?? ''))?.name ?? '';
    const addresses = { [network]: freeAddress(hosts, network, first?.server) };
    hosts.push({ name, role: 'storage', addresses, exports: storages.map(nfsExportPath) });
  }
  return { ...spec, hosts };
}
