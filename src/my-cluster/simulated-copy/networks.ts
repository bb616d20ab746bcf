/**
 * The networks in the simulated copy of the user's cluster. The report page lists them too, so this module imports no
 * simulator code.
 */
import type { NetworkSpec } from '#simulator/scenario.ts';
import type { Cluster } from '../assumptions.ts';
import { type Cable, cablesOf } from './cabling.ts';

export interface CopiedNetwork extends NetworkSpec {
  readonly link?: number;
  readonly hasQdevice: boolean;
  /** The Ceph and external storages that are reached through this network. */
  readonly storages: readonly string[];
  /**
   * The cable that carries this network on each node. Networks that share a cable get separate simulated NICs, which
   * fail together.
   */
  readonly cables: readonly Cable[];
}

type Draft = Pick<CopiedNetwork, 'name' | 'label' | 'link' | 'cables'>;

/** The maximum number of simulated networks. Further storage networks are merged into the LAN. */
const NETWORKS_MAX = 12;

/** Returns the LAN and the corosync link networks. The LAN comes first, because host names resolve to it. */
function lanAndLinks(cables: readonly Cable[]): [Draft, ...Draft[]] {
  const rings = [...new Set(cables.flatMap(({ links }) => links))].sort().map((link) => ({
    name: `link${link}`,
    label: `Link ${link}`,
    link,
    cables: cables.filter(({ links }) => links.includes(link)),
  }));
  const shared = rings.find((ring) => ring.cables.every(({ isLan }) => isLan));
  const lan = shared
    ? { ...shared, label: `LAN + ${shared.label}` }
    : { name: 'lan', label: 'LAN', cables: cables.filter(({ isLan }) => isLan) };
  return [lan, ...rings.filter((ring) => ring !== shared)];
}

/** Returns the simulated NICs whose corosync link is already down in the pasted output. */
export function disconnectedNics(cluster: Cluster): { host: string; nic: string }[] {
  const nodes = cluster.inventory.nodes.filter(({ deadLinks }) => deadLinks);
  return (nodes.length > 0 ? networksOf(cluster) : []).flatMap(({ link = -1, nic }) =>
    nodes.filter(({ deadLinks }) => deadLinks?.includes(link)).map(({ name }) => ({ host: name, nic })),
  );
}

export function networksOf(cluster: Cluster): CopiedNetwork[] {
  const cables = cablesOf(cluster);
  const networks = lanAndLinks(cables);
  // A link can be down while other traffic on its cable still flows.
  const deadLinks = cluster.inventory.nodes.flatMap((node) => node.deadLinks ?? []);
  /** Returns the network whose cables satisfy `carries`, adding one if there is none. */
  const networkFor = (name: string, label: string, carries: (cable: Cable) => boolean): Draft => {
    const known = networks.find(
      ({ cables, link = -1 }) => cables.every(carries) && !deadLinks.includes(link),
    );
    if (known || networks.length === NETWORKS_MAX) return known ?? networks[0];
    const own = cluster.inventory.nodes.flatMap(
      (node) => cables.find((cable) => cable.node === node.name && carries(cable)) ?? [],
    );
    const added = { name, label, cables: own };
    networks.push(added);
    return added;
  };
  const toQdevice = cluster.assumptions.hasQdevice
    ? networkFor('qdevice', 'QDevice', ({ reachesQdevice }) => reachesQdevice)
    : undefined;
  const toStorages = cluster.inventory.storages
    .filter(({ kind }) => kind === 'ceph' || kind === 'external')
    .map(({ id }, at) => ({
      id,
      network: networkFor(`storage${at}`, id, ({ storages }) => storages.includes(id)),
    }));
  return networks.map((network, at) => ({
    ...network,
    hasQdevice: network === toQdevice,
    storages: toStorages.filter((each) => each.network === network).map(({ id }) => id),
    prefixLength: 24,
    nic: `eno${at + 1}`,
  }));
}
