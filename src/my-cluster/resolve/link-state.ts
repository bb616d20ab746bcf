/** Finds the corosync links and the ports that the pasted output already shows as disconnected. */
import type { Node } from '../inventory.ts';
import type { LinkView } from '../parse/network-facts.ts';
import type { Paste } from '../parse/paste.ts';
import type { Nodes } from './nodes.ts';

/**
 * Returns the dead links in one node's link status, as node id and link index (`place`). A link that reaches none of
 * several peers is down on the reporting node; otherwise it is down on the peer.
 */
function deadLinksIn({ nodeId, links }: LinkView): { id: number; place: number }[] {
  const reachable = new Set(links.filter(({ isUp }) => isUp).map(({ peerId }) => peerId));
  const numbers = [...new Set(links.map(({ link }) => link))].sort();
  return numbers.flatMap((number, place) => {
    const peers = links
      .filter(({ link, peerId, isUp }) => link === number && !isUp && reachable.has(peerId))
      .map(({ peerId }) => peerId);
    const isOwn = peers.length > 1 && peers.length === reachable.size;
    return (isOwn ? [nodeId] : peers).map((id) => ({ id, place }));
  });
}

/** Returns the node's unplugged ports that are in a bond or carry a corosync link. Other ports do not matter. */
function deadPortsOf({ deadPorts = [] }: Paste, nodes: Nodes, { name, uplinks = [] }: Node): string[] {
  return uplinks
    .filter(({ ports, links }) => ports.length > 1 || links.length > 0)
    .flatMap(({ ports }) => ports)
    .filter((port) => deadPorts.some((dead) => dead.port === port && nodes.find(dead.host) === name));
}

/** Sets each node's `connectedLinks`, `deadPorts` and `deadLinks`. The nodes' uplinks must already be resolved. */
export function addLinkStates(paste: Paste, nodes: Nodes): void {
  const views = [...(paste.linkViews?.values() ?? [])];
  const reported = views.flatMap(deadLinksIn);
  // In a two-node cluster, either node's link status applies to both.
  const pair = nodes.list.length === 2 ? views.findLast(({ links }) => links.length > 0)?.links : undefined;
  const connected = pair && new Set(pair.filter(({ isUp }) => isUp).map(({ link }) => link)).size;
  for (const node of nodes.list) node.connectedLinks = connected;
  for (const node of nodes.list.filter(({ isOffline }) => !isOffline)) {
    const deadPorts = deadPortsOf(paste, nodes, node);
    const deadLinks = new Set([
      ...reported.filter(({ id }) => id === node.id).map(({ place }) => place),
      ...(node.uplinks ?? []).flatMap(({ ports, links }) =>
        ports.every((port) => deadPorts.includes(port)) ? links : [],
      ),
    ]);
    if (deadPorts.length > 0) node.deadPorts = deadPorts;
    if (deadLinks.size > 0) node.deadLinks = [...deadLinks].sort();
  }
}
