/** The networks of the simulated copy. The page lists them too, so this imports no simulator code. */
import type { NetworkSpec } from '../../../simulator/scenario.ts';
import type { Cluster } from '../inventory.ts';
import { type Cable, cablesOf } from './cabling.ts';

export interface TwinNetwork extends NetworkSpec {
  readonly link?: number;
  readonly hasQdevice: boolean;
  /** One for each node. Networks that share a cable have a card each in the copy, and fail together. */
  readonly cables: readonly Cable[];
}

/** The network of the clients comes first, because host names resolve to it. */
export function networksOf(cluster: Cluster): TwinNetwork[] {
  const cables = cablesOf(cluster);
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
  const networks = [lan, ...rings.filter((ring) => ring !== shared)];
  const toQdevice = cables.filter(({ reachesQdevice }) => reachesQdevice);
  const qdevice = networks.find((network) =>
    network.cables.every(({ reachesQdevice }) => reachesQdevice),
  ) ?? {
    name: 'qdevice',
    label: 'QDevice',
    cables: toQdevice,
  };
  return [...new Set(toQdevice.length > 0 ? [...networks, qdevice] : networks)].map((network, at) => ({
    ...network,
    hasQdevice: network === qdevice,
    prefixLength: 24,
    nic: `eno${at + 1}`,
  }));
}
