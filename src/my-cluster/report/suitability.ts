/** Compares what a guest needs with what a node has now, for the failure table and the risks alike. */
import type { Guest, Node, Uplink } from '../inventory.ts';

export function lacksCpus({ cpus = 0 }: Guest, node: Node): boolean {
  return cpus > (node.cpus ?? cpus);
}

/** The RAM that a guest takes on its new node. A container's setting is only a limit, so its present use counts. */
export function neededMemoryMib({ usedMemoryMib, memoryMib }: Guest): number {
  return usedMemoryMib ?? memoryMib;
}

/** The node's uplinks that have lost all their ports. */
export function deadUplinks({ uplinks = [], deadPorts }: Node): Uplink[] {
  return deadPorts
    ? uplinks.filter(({ ports }) => ports.length > 0 && ports.every((port) => deadPorts.includes(port)))
    : [];
}

/** Whether the bridge leads out of the node, with this VLAN if one is given. Undefined if that was not read. */
function isConnected({ bridges, uplinks, vlans }: Node, bridge: string, tag?: number): boolean | undefined {
  if (!uplinks || !bridges?.includes(bridge)) return undefined;
  const ranges = vlans?.find((each) => each.bridge === bridge)?.ranges;
  const hasVlan = tag === undefined || !ranges || ranges.some(({ from, to }) => from <= tag && tag <= to);
  return hasVlan && uplinks.some((uplink) => uplink.bridges.includes(bridge));
}

/**
 * A bridge or VLAN of the guest that leads nowhere on this node, although it does on one of the others. A bridge that
 * has a port on no node is taken as internal.
 */
export function unconnectedNetwork(guest: Guest, node: Node, others: readonly Node[]): string | undefined {
  const isMissing = (bridge: string, tag?: number) =>
    isConnected(node, bridge, tag) === false && others.some((other) => isConnected(other, bridge, tag));
  const vlan = guest.vlans?.find(({ bridge, tag }) => isMissing(bridge, tag));
  return guest.bridges?.find((bridge) => isMissing(bridge)) ?? (vlan && `${vlan.bridge}, VLAN ${vlan.tag}`);
}

/**
 * Whether the guest's network on this node depends on a configuration that was not understood: the node's own, or
 * another that would show whether a bridge or VLAN is missing here or merely unused.
 */
export function hasUnclearNetwork(guest: Guest, node: Node, unclearNodes: ReadonlySet<string>): boolean {
  const { bridges = [], vlans = [] } = guest;
  if (unclearNodes.size === 0 || bridges.length === 0) return false;
  return (
    unclearNodes.has(node.name) ||
    bridges.some(
      (bridge) => node.bridges?.includes(bridge) === false || isConnected(node, bridge) === false,
    ) ||
    vlans.some(({ bridge, tag }) => isConnected(node, bridge, tag) === false)
  );
}

/** A bridge of the guest whose ports are all unplugged on this node. */
export function unpluggedBridge(guest: Guest, node: Node): string | undefined {
  return deadUplinks(node)
    .flatMap(({ bridges }) => bridges)
    .find((bridge) => guest.bridges?.includes(bridge));
}
