/** The corosync links and the ports that are already without a connection. */
import type { Node } from '../inventory.ts';
import type { LinkView } from '../parse/network-facts.ts';
import type { Paste } from '../parse/paste.ts';
import type { Nodes } from './nodes.ts';

/** A link that reaches none of several peers is down on the node that reports it; otherwise, on the peer. */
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

/** An unplugged port matters only if it is in a bond or carries a corosync link. */
function deadPortsOf({ deadPorts = [] }: Paste, nodes: Nodes, { name, uplinks = [] }: Node): string[] {
  return uplinks
    .filter(({ ports, links }) => ports.length > 1 || links.length > 0)
    .flatMap(({ ports }) => ports)
    .filter((port) => deadPorts.some((dead) => dead.port === port && nodes.find(dead.host) === name));
}

/** Needs the nodes' uplinks. */
export function addLinkStates(paste: Paste, nodes: Nodes): void {
  const views = [...(paste.linkViews?.values() ?? [])];
  const reported = views.flatMap(deadLinksIn);
  // Between two nodes, either one's view holds for both.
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
