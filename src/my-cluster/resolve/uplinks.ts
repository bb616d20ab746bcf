/**
 * Determines which traffic uses each port or bond of a node. Traffic with more than one possible route stays
 * unassigned.
 */
import { type Inventory, MULTIPATH_TYPES, type Node, type Storage, type Uplink } from '../inventory.ts';
import { cephHosts } from '../parse/ceph-facts.ts';
import type { PastedInterface, PastedNetwork } from '../parse/network-facts.ts';
import type { Paste } from '../parse/paste.ts';
import { type Carrier, carrierFinder, isBridge, optionValues } from './interface-stack.ts';
import { routingOf } from './routes.ts';
import { contains, isSameAddress, parseSubnet, type Subnet } from './subnets.ts';
import { isOnFilteredVlan } from './vlans.ts';

export type NetworkFacts = Pick<
  Inventory,
  'nodes' | 'links' | 'hasQdevice' | 'qdeviceAddress' | 'storages' | 'guests'
>;

export interface Cabling extends Pick<Node, 'uplinks' | 'unplacedStorages' | 'hasSparePath'> {
  /** The ports that carry an address or a guest's bridge. */
  readonly usedPorts?: readonly string[];
  /** The first item whose route could not be determined. */
  readonly unclear?: { readonly number?: number; readonly text: string };
}

const UPLINKS_MAX = 64;

/** Parses an IP address, or looks up a host name among the pasted host addresses. */
export function addressOf({ hostAddresses }: Paste, text: string): Subnet | undefined {
  return parseSubnet(text) ?? parseSubnet(hostAddresses?.get(text.toLowerCase()) ?? '');
}

/**
 * Returns functions that find the port or bond for a destination. Each returns undefined unless the result is
 * certain.
 */
function pathsOf(paste: Paste, network: PastedNetwork, nodeCount: number) {
  const { addresses, addressed, routeTo, unclear } = routingOf(network);
  const ownersIn = (subnet: Subnet) =>
    addresses.filter((own) => contains(subnet, own.subnet)).map(({ through }) => through);
  const tunnelEnds = (stanza: PastedInterface) => {
    const ends = (key: string) => optionValues(stanza, key).flatMap((each) => parseSubnet(each) ?? []);
    return [...ends('vxlan-remoteip').flatMap(routeTo), ...ends('vxlan-local-tunnelip').flatMap(ownersIn)];
  };
  const carriersOf = carrierFinder(network, tunnelEnds);

  const only = (names: readonly string[]): Carrier | undefined => {
    const found = names.map(carriersOf);
    const [first, ...others] = found.flatMap((each) => each ?? []);
    if (found.includes(undefined) || others.some(({ name }) => name !== first?.name)) return undefined;
    // Between two nodes, every cable of a mesh leads to the same peer.
    if (!first?.isMesh) return first;
    return nodeCount > 2 ? undefined : { ...first, isMesh: false };
  };
  // If all addresses are on one uplink, even an unknown destination is reached through it.
  const sole = only(addressed);
  const portsOf = (names: readonly string[]): string[] =>
    names.flatMap((name) => carriersOf(name) ?? []).flatMap(({ ports }) => ports);

  return {
    unclear,
    carriersOf,
    addressedPorts: portsOf(addressed),
    /** The full mesh that holds the node's address in a subnet: routed, bridged, broadcast, or run by a routing daemon. */
    mesh(text: string): Carrier | undefined {
      const subnet = addressOf(paste, text);
      const owners = subnet ? ownersIn(subnet) : [];
      const carriers = owners.flatMap((name) => carriersOf(name) ?? []);
      const ports = [...new Set(carriers.flatMap((carrier) => carrier.ports))].sort();
      const loopback = owners.find((name) => /^(?:lo\b|dummy)/.test(name));
      const name = ports.length > 1 ? carriers[0]?.name : loopback?.split(':')[0];
      return name === undefined || only(owners) ? undefined : { name, ports, isMesh: true };
    },
    /** The mesh of a routing daemon that also sets the address. It shows only as ports that are up but unused. */
    unaddressedMesh(): Carrier | undefined {
      const stanzas = [...network.interfaces.values()];
      const used = new Set(portsOf([...addressed, ...stanzas.filter(isBridge).map(({ name }) => name)]));
      const ports = [...new Set(portsOf([...network.startedAtBoot]))].filter((port) => !used.has(port));
      if (ports.length < 2 || stanzas.some(({ isDynamic }) => isDynamic)) return undefined;
      return { name: 'lo', ports: ports.length === 2 ? ports : [], isMesh: true };
    },
    /** The first of several ports in a SAN's subnet. The others are its spare paths. */
    firstPath(text: string): Carrier | undefined {
      const address = addressOf(paste, text);
      const own = addresses.find(({ subnet }) => address && contains(subnet, address));
      return own && only([own.through]);
    },
    server(text = ''): Carrier | undefined {
      const address = addressOf(paste, text);
      return address ? only(routeTo(address)) : sole;
    },
    subnet(text: string): Carrier | undefined {
      const subnet = parseSubnet(text);
      if (!subnet) return undefined;
      const owners = ownersIn(subnet);
      return only(owners.length > 0 ? owners : routeTo(subnet));
    },
    hasAddressIn(text: string): boolean {
      const subnet = parseSubnet(text);
      return subnet !== undefined && ownersIn(subnet).length > 0;
    },
    link(own: string, peers: readonly string[]): Carrier | undefined {
      const address = addressOf(paste, own);
      if (!address) return sole;
      const isOwn = addresses.some(({ subnet }) => isSameAddress(subnet, address));
      const isDynamic = [...network.interfaces.values()].some((stanza) => stanza.isDynamic);
      if (!isOwn) return isDynamic ? sole : undefined;
      const ways = peers.flatMap((peer) => addressOf(paste, peer) ?? []).map(routeTo);
      return ways.some((way) => way.length === 0) ? undefined : only([...ownersIn(address), ...ways.flat()]);
    },
  };
}

type Paths = ReturnType<typeof pathsOf>;

function serverCarriers(paths: Paths, { kind, type, server }: Storage): (Carrier | undefined)[] {
  if (kind !== 'external' || server === undefined) return [];
  return [paths.server(server) ?? (MULTIPATH_TYPES.includes(type) ? paths.firstPath(server) : undefined)];
}

/**
 * Returns the ports or bonds through which a node reaches Ceph; an undefined entry is an unknown route. Ceph
 * needs its public network, and its cluster network on the nodes that have an address there.
 */
function cephCarriers({ ceph }: Paste, paths: Paths, node: Node): (Carrier | undefined)[] {
  const { publicNetworks = [], clusterNetworks = [], monitorAddresses = [] } = ceph ?? {};
  const own = publicNetworks.filter(paths.hasAddressIn);
  const carrierIn = (subnet: string) => paths.subnet(subnet) ?? paths.mesh(subnet);
  const back = clusterNetworks.filter(paths.hasAddressIn).map(carrierIn);
  // A node with OSDs has an address in both networks, even if the file does not show it.
  const mesh = cephHosts(ceph).includes(node.name) ? paths.unaddressedMesh() : undefined;
  if (mesh && clusterNetworks.length > 0 && back.length === 0) back.push(mesh);
  if (mesh && publicNetworks.length > 0 && own.length === 0) return [mesh, ...back];
  const front =
    own.length > 0
      ? own.map(carrierIn)
      : [...monitorAddresses.map(paths.server), ...publicNetworks.map(paths.subnet)];
  const isSplit = front.some((carrier) => carrier?.name !== front[0]?.name);
  return [isSplit ? undefined : front.length > 0 ? front[0] : paths.server(), ...back];
}

/**
 * Returns the ports or bonds that a bridge depends on. A bridge without ports that masquerades its guests depends on
 * the default route.
 */
function bridgeCarriers(paths: Paths, bridge: PastedInterface): Carrier[] | undefined {
  const carriers = paths.carriersOf(bridge.name);
  if (carriers?.length !== 0 || !bridge.hooks.some(({ text }) => /MASQUERADE|SNAT/i.test(text)))
    return carriers;
  const gateway = paths.server('0.0.0.0');
  return gateway && [gateway];
}

/** Returns the node's uplinks, each with the corosync links, bridges and storages that it carries. */
export function cablingOf(paste: Paste, facts: NetworkFacts, node: Node, network: PastedNetwork): Cabling {
  const paths = pathsOf(paste, network, facts.nodes.length);
  const fatal = network.unclear ?? paths.unclear;
  if (fatal) return { unclear: fatal };
  const uplinks = new Map<string, Uplink>();
  const uplinkOf = ({ name, ports, isMesh, isBalancing }: Carrier): Uplink => {
    const uplink = uplinks.get(name) ?? {
      name,
      ports: [...ports],
      links: [],
      bridges: [],
      storages: [],
      isMesh: isMesh || undefined,
      isBalancing: isBalancing || undefined,
    };
    uplinks.set(name, uplink);
    return uplink;
  };

  const linkCount = facts.nodes.length > 1 ? (facts.links ?? Math.max(1, node.addresses.length)) : 0;
  for (let link = 0; link < linkCount; link++) {
    const own = node.addresses[link] ?? '';
    const peers = facts.nodes.flatMap((other) => (other === node ? [] : (other.addresses[link] ?? [])));
    // A mesh's cables are not simulated, so Corosync needs one link that does not depend on them.
    const hasPlainLink = node.addresses.some((address) => !paths.mesh(address));
    const mesh = hasPlainLink ? paths.mesh(own) : undefined;
    const carrier = paths.link(own, peers) ?? (mesh?.ports.length ? mesh : undefined);
    if (!carrier) return { unclear: { text: `ring${link}_addr: ${own}`.trim() } };
    uplinkOf(carrier).links.push(link);
  }
  if (facts.hasQdevice) {
    const carrier = paths.server(facts.qdeviceAddress);
    if (!carrier) return { unclear: { text: `QDevice ${facts.qdeviceAddress ?? ''}`.trim() } };
    uplinkOf(carrier).reachesQdevice = true;
  }

  const toCeph = cephCarriers(paste, paths, node);
  const meshPorts = toCeph.flatMap((carrier) => (carrier?.isMesh ? carrier.ports : []));
  let unclear: Cabling['unclear'];
  const usedBridges = new Set(facts.guests.flatMap(({ bridges = [] }) => bridges));
  for (const bridge of [...network.interfaces.values()].filter(isBridge)) {
    const carriers = isOnFilteredVlan(network, bridge) ? [] : bridgeCarriers(paths, bridge);
    if (!usedBridges.has(bridge.name) && carriers?.some(({ name }) => meshPorts.includes(name))) continue;
    // With several ports, each may be the only way to some clients.
    for (const carrier of carriers ?? []) uplinkOf(carrier).bridges.push(bridge.name);
    if (usedBridges.has(bridge.name) && (carriers === undefined || carriers.length > 1))
      unclear ??= { number: bridge.line, text: `iface ${bridge.name}` };
  }

  const usedStorages = new Set(facts.guests.flatMap(({ storages }) => storages));
  const unplaced: string[] = [];
  for (const storage of facts.storages) {
    if (storage.isDisabled || storage.nodes?.includes(node.name) === false) continue;
    const carriers = storage.kind === 'ceph' ? toCeph : serverCarriers(paths, storage);
    for (const { storages } of new Set(carriers.flatMap((carrier) => (carrier ? uplinkOf(carrier) : []))))
      storages.push(storage.id);
    if (carriers.includes(undefined) && usedStorages.has(storage.id)) unplaced.push(storage.id);
  }

  const ports = [...uplinks.values()].flatMap((uplink) => uplink.ports);
  const shared = ports.find((port, at) => ports.indexOf(port) < at) ?? [...uplinks.keys()][UPLINKS_MAX];
  if (shared !== undefined)
    return { unclear: { number: network.interfaces.get(shared)?.line, text: `iface ${shared}` } };
  return {
    uplinks: [...uplinks.values()].sort((one, other) => one.name.localeCompare(other.name, 'en')),
    hasSparePath: paths.addressedPorts.some((port) => !ports.includes(port)) || undefined,
    usedPorts: [
      ...paths.addressedPorts,
      ...[...uplinks.values()]
        .filter((uplink) => uplink.ports.length > 1 || uplink.bridges.some((name) => usedBridges.has(name)))
        .flatMap((uplink) => uplink.ports),
    ],
    unplacedStorages: unplaced.length > 0 ? unplaced : undefined,
    unclear,
  };
}
