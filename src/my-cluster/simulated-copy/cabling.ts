/**
 * Assigns traffic to each node's cables, from its pasted network configuration or by assumption. The report page uses
 * this module, so it imports no simulator code.
 */

import type { Cluster } from '../assumptions.ts';
import type { Inventory, Node, Uplink } from '../inventory.ts';

/** A port or a bond. */
export interface Cable extends Pick<Uplink, 'name' | 'links' | 'bridges' | 'storages' | 'isMesh'> {
  readonly node: string;
  readonly isBonded: boolean;
  /** Whether clients reach most of the node's guests through this cable. Each node has exactly one such cable. */
  readonly isLan: boolean;
  readonly reachesQdevice: boolean;
  readonly isAssumed: boolean;
  /** Storages whose route the node's network configuration does not determine. Any of its cables may carry them. */
  readonly unplaced?: readonly string[];
}

const DEFAULT_BRIDGE = 'vmbr0';

function linksOf({ inventory, assumptions }: Cluster): number[] {
  return Array.from({ length: inventory.nodes.length > 1 ? assumptions.links : 1 }, (_, link) => link);
}

function assumedCable(node: Node, name: string, links: number[], isBonded: boolean): Cable {
  const roles = { links, bridges: [], storages: [], isLan: false, reachesQdevice: false };
  return { node: node.name, name, isBonded, isAssumed: true, ...roles };
}

function lanOf({ guests }: Inventory, uplinks: readonly Uplink[]): Uplink | undefined {
  const users = ({ bridges }: Uplink) =>
    guests.filter((guest) => (guest.bridges ?? [DEFAULT_BRIDGE]).some((name) => bridges.includes(name)))
      .length + (bridges.includes(DEFAULT_BRIDGE) ? 0.5 : 0);
  const bridged = uplinks.filter(({ bridges }) => bridges.length > 0);
  return bridged.sort((one, other) => users(other) - users(one))[0] ?? uplinks[0];
}

/** Returns cables for the node's pasted uplinks, falling back to those of another node. Empty if none were pasted. */
function shownCables(cluster: Cluster, node: Node): Cable[] {
  const { inventory } = cluster;
  const source = [node, ...inventory.nodes].find(({ uplinks }) => uplinks?.length);
  const uplinks = source?.uplinks ?? [];
  const lan = lanOf(inventory, uplinks);
  return uplinks.map((uplink) => ({
    node: node.name,
    name: uplink.name,
    links: linksOf(cluster).filter((link) => uplink.links.includes(link)),
    bridges: uplink.bridges,
    storages: uplink.storages,
    isBonded: uplink.ports.filter((port) => !node.deadPorts?.includes(port)).length > 1,
    isLan: uplink === lan,
    isMesh: uplink.isMesh,
    reachesQdevice: uplink.reachesQdevice ?? false,
    isAssumed: source !== node,
    unplaced: source?.unplacedStorages,
  }));
}

/**
 * Returns a node's cables, completed by assumptions: a corosync link without a known uplink gets its own port, and
 * the QDevice and storages without one use the LAN.
 */
function cablesOfNode(cluster: Cluster, node: Node): Cable[] {
  const { inventory, assumptions } = cluster;
  const shown = shownCables(cluster, node);
  const isShown = shown.length > 0;
  const hasBonds = !isShown && assumptions.hasBonds;
  const known = isShown ? shown : [{ ...assumedCable(node, 'lan', [], hasBonds), isLan: true }];
  const missing = linksOf(cluster).filter((link) => !known.some(({ links }) => links.includes(link)));
  const clientLink = inventory.nodes.length > 1 ? assumptions.clientLink : 0;
  const lanLinks = missing.filter(
    (link) => link === clientLink && (!isShown || link < (inventory.links ?? 1)),
  );
  const lanStorages = inventory.storages
    .filter(({ kind }) => kind === 'ceph' || kind === 'external')
    .map(({ id }) => id)
    .filter((id) => !known.some(({ storages }) => storages.includes(id)));
  const toQdevice = known.find(({ reachesQdevice }) => reachesQdevice) ?? known.find(({ isLan }) => isLan);
  return [
    ...known.map((cable) => ({
      ...cable,
      links: cable.isLan ? [...cable.links, ...lanLinks].sort() : cable.links,
      storages: cable.isLan ? [...cable.storages, ...lanStorages] : cable.storages,
      reachesQdevice: assumptions.hasQdevice && cable === toQdevice,
      isAssumed: cable.isAssumed || (cable.isLan && lanLinks.length > 0),
    })),
    ...missing
      .filter((link) => !lanLinks.includes(link))
      .map((link) => assumedCable(node, `link${link}`, [link], hasBonds)),
  ];
}

function isInUse({ isLan, links, bridges, storages, reachesQdevice }: Cable): boolean {
  return isLan || reachesQdevice || links.length + bridges.length + storages.length > 0;
}

/** Returns all cables that carry traffic, in the inventory's node order. */
export function cablesOf(cluster: Cluster): Cable[] {
  return cluster.inventory.nodes.flatMap((node) => cablesOfNode(cluster, node).filter(isInUse));
}

/**
 * A label for the cables' traffic: `LAN + Link 0`. Storages and the QDevice are named only if there is nothing else.
 */
export function labelOf(cables: readonly Cable[]): string {
  const names = new Set([
    ...(cables.some(({ isLan }) => isLan) ? ['LAN'] : []),
    ...cables.flatMap(({ links }) => links.map((link) => `Link ${link}`)).sort(),
  ]);
  const others = new Set(
    cables.flatMap(({ storages, bridges, reachesQdevice }) => [
      ...(storages.length > 0 ? storages : bridges),
      ...(reachesQdevice ? ['QDevice'] : []),
    ]),
  );
  return [...(names.size > 0 ? names : others)].join(' + ');
}

interface Switch {
  /** Named after the first network that it carries: `lan`, `link1`. */
  readonly name: string;
  readonly cables: readonly Cable[];
}

/**
 * Groups cables into switches. Each network is assumed to have its own switch, unless it runs over the cables of
 * another network.
 */
export function switchesOf(all: readonly Cable[]): Switch[] {
  const cables = all.filter(({ isMesh }) => !isMesh);
  const switches: Switch[] = [];
  const add = (name: string, own: readonly Cable[]) => {
    const isCovered = switches.some((other) => own.every((cable) => other.cables.includes(cable)));
    if (!isCovered && own.length > 0) switches.push({ name, cables: own });
  };
  add(
    'lan',
    cables.filter(({ isLan }) => isLan),
  );
  for (const link of [...new Set(cables.flatMap(({ links }) => links))].sort())
    add(
      `link${link}`,
      cables.filter(({ links }) => links.includes(link)),
    );
  // Group only the remaining cables by storage. Ceph's public and cluster networks carry the same storage, which must
  // not merge the switches above.
  const rest = cables.filter((cable) => !switches.some((each) => each.cables.includes(cable)));
  const roleOf = ({ storages: [storage], bridges: [bridge] }: Cable) => {
    if (storage !== undefined) return `storage:${storage}`;
    return bridge === undefined ? 'qdevice' : `bridge:${bridge}`;
  };
  for (const [name, own] of Map.groupBy(rest, roleOf)) add(name, own);
  return switches;
}
