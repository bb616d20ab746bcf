/** Gives each node the uplinks and bridges of its network configuration. */

import { name as nameSchema } from '#course/start/cluster-schema.ts';
import type { Node } from '../inventory.ts';
import type { PastedNetwork } from '../parse/network-facts.ts';
import type { Paste } from '../parse/paste.ts';
import { isBridge, optionValues } from './interface-stack.ts';
import { deadPortsOf } from './link-state.ts';
import type { Nodes } from './nodes.ts';
import { routingOf } from './routes.ts';
import { isSameAddress } from './subnets.ts';
import { addressOf, cablingOf, type NetworkFacts } from './uplinks.ts';
import { vlansOf } from './vlans.ts';

const BRIDGES_MAX = 256;

const bridgesOf = ({ interfaces }: PastedNetwork) => [...interfaces.values()].filter(isBridge);
const isName = (text: string) => nameSchema.safeParse(text).success;

/**
 * Finds the node that a network configuration belongs to. Addresses take precedence over the prompt's host name,
 * because a file is often pasted below the prompt of another node.
 */
function ownerOf(paste: Paste, { list, find }: Nodes, network: PastedNetwork): Node | undefined {
  const own = routingOf(network).addresses;
  const [owner, other] = list.filter(({ addresses }) =>
    addresses.some((text) => {
      const address = addressOf(paste, text);
      return address && own.some(({ subnet }) => isSameAddress(subnet, address));
    }),
  );
  if (owner && !other) return owner;
  if (network.host === undefined) return list.length === 1 ? list[0] : undefined;
  return list.find(({ name }) => name === find(network.host));
}

/** Returns the function that finds the node with an address or a host name. */
export function nodeFinder(paste: Paste, nodes: Nodes): (host: string | undefined) => string | undefined {
  const known = [
    ...nodes.list.flatMap(({ name, addresses }) =>
      [name, ...addresses].map((text) => ({ name, address: addressOf(paste, text) })),
    ),
    ...(paste.networks ?? []).flatMap((network) => {
      const name = ownerOf(paste, nodes, network)?.name;
      return routingOf(network).addresses.map(({ subnet }) => ({ name, address: subnet }));
    }),
  ];
  return (host = '') => {
    const wanted = addressOf(paste, host);
    if (!wanted) return nodes.find(host);
    const owners = known.filter(({ address }) => address && isSameAddress(address, wanted));
    const [owner, other] = new Set(owners.flatMap(({ name }) => name ?? []));
    return other === undefined ? owner : undefined;
  };
}

/**
 * Finds a bridge that guests use but the node's pasted configuration lacks. It may be defined in a sourced file that
 * was not pasted.
 */
function hiddenBridge(paste: Paste, { guests }: NetworkFacts, node: Node, network: PastedNetwork) {
  const inMainFiles = new Set(
    (paste.networks ?? []).flatMap(bridgesOf).flatMap(({ name, isSourced }) => (isSourced ? [] : name)),
  );
  for (const guest of guests) {
    const runsHere = guest.node === node.name && !guest.isNodeAssumed && !guest.isStopped;
    const hidden = guest.bridges?.find(
      (bridge) =>
        !network.interfaces.has(bridge) &&
        (runsHere || (network.sources === 'hidden' && !guest.isStopped && !inMainFiles.has(bridge))),
    );
    if (hidden !== undefined) return hidden;
  }
  return undefined;
}

/** Reports the guests' bridges that nothing brings up at boot. A file without `auto` lines is taken as an excerpt. */
function reportManualBridges(paste: Paste, { guests }: NetworkFacts, network: PastedNetwork): void {
  const { startedAtBoot, interfaces, host } = network;
  if (startedAtBoot.size < 2) return;
  const withLower = [...startedAtBoot].flatMap((name) => [
    name,
    ...optionValues(interfaces.get(name), 'vlan-raw-device', 'ovs-bridge', 'bridge-ports'),
  ]);
  const started = new Set(withLower.flatMap((name) => [name, name.split('.')[0]]));
  for (const { name, line } of bridgesOf(network))
    if (!started.has(name) && guests.some(({ bridges }) => bridges?.includes(name)))
      paste.flaws.push({ kind: 'state', line, host, text: `${name}: autostart 0` });
}

/** Sets the nodes' network fields, and records in `paste` whether each node's configuration was fully understood. */
export function addNetworks(paste: Paste, nodes: Nodes, facts: NetworkFacts): void {
  const latest = new Map((paste.networks ?? []).map((network) => [ownerOf(paste, nodes, network), network]));
  for (const [node, network] of latest) {
    // The rest of a file that is cut off may hold any bridge or port.
    const isCut = paste.flaws.some(
      ({ kind, topic, host }) => kind === 'cutOff' && topic === 'network' && host === network.host,
    );
    if (node === undefined || isCut) continue;
    const host = nodes.find(network.host) === node.name ? network.host : node.name;
    const bridges = bridgesOf(network).map(({ name }) => name);
    const { unclear, usedPorts = [], ...cabling } = cablingOf(paste, facts, node, network);
    const names = [...bridges, ...(cabling.uplinks ?? []).flatMap(({ name, ports }) => [name, ...ports])];
    const unusable = names.find((name) => !isName(name)) ?? bridges[BRIDGES_MAX];
    const missing = unusable ?? hiddenBridge(paste, facts, node, network);
    if (unusable === undefined) {
      Object.assign(node, cabling, { vlans: vlansOf(network) });
      if (!node.isOffline) node.deadPorts = deadPortsOf(paste, nodes, node, network, usedPorts);
    }
    reportManualBridges(paste, facts, network);
    if (missing === undefined && network.unclear === undefined) node.bridges = bridges;
    const flaw = unclear ?? (missing === undefined ? undefined : { text: `iface ${missing}` });
    if (flaw) {
      const [line, text] = [flaw.number ?? network.line, flaw.text.slice(0, 120)];
      paste.flaws.push({ kind: 'unclear', topic: 'network', host, line, text });
    } else paste.topics.push({ topic: 'network', host });
  }
}

/** Whether any node has a bond of several ports. Nodes whose configuration is not shown probably have one too. */
export function hasBonds({ networks = [] }: Paste): boolean | undefined {
  const stanzas = networks.flatMap(({ interfaces }) => [...interfaces.values()]);
  const isBonded = stanzas.some(
    (stanza) =>
      optionValues(stanza, 'bond-slaves', 'slaves', 'ovs-bonds').length > 1 ||
      stanza.options.has('bond-master'),
  );
  return isBonded || undefined;
}
