/** Finds the corosync links and the ports that the pasted output already shows as disconnected. */
import type { Node } from '../inventory.ts';
import type { LinkView, PastedNetwork } from '../parse/network-facts.ts';
import type { Paste } from '../parse/paste.ts';
import { optionValues } from './interface-stack.ts';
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

/** The number of links that `corosync-cfgtool` shows. */
export function seenLinks({ linkViews }: Paste): number | undefined {
  const numbers = [...(linkViews?.values() ?? [])].flatMap(({ links }) => links.map(({ link }) => link));
  return Math.min(new Set(numbers).size, 8) || undefined;
}

/** Returns those of the used ports that have no carrier, or whose bond or bridge has none. */
export function deadPortsOf(
  paste: Paste,
  nodes: Nodes,
  { name, uplinks = [] }: Node,
  { interfaces }: PastedNetwork,
  used: readonly string[],
): string[] | undefined {
  // A bridge without ports has a carrier only while a guest runs on it.
  const dead = (paste.deadPorts ?? []).filter(
    ({ host, port }) =>
      nodes.find(host) === name && !optionValues(interfaces.get(port), 'bridge-ports').includes('none'),
  );
  const ports = dead.flatMap(
    ({ port }) => uplinks.find((uplink) => !uplink.isMesh && uplink.name === port)?.ports ?? port,
  );
  // Any port may belong to a routed mesh.
  const hasRoutedMesh = uplinks.some((uplink) => uplink.isMesh && uplink.ports.length === 0);
  const isUnexplained = (port: string) =>
    (hasRoutedMesh && !used.includes(port)) ||
    uplinks.some(
      (uplink) => uplink.bridges.includes(port) && !uplink.ports.some((each) => ports.includes(each)),
    );
  for (const { line, port } of dead)
    if (isUnexplained(port))
      paste.flaws.push({ kind: 'state', line, host: name, text: `${port}: NO-CARRIER` });
  const found = [...new Set(ports)].filter((port) => used.includes(port));
  return found.length > 0 ? found : undefined;
}

/** Sets each node's `connectedLinks` and `deadLinks`. The nodes' uplinks and dead ports must already be resolved. */
export function addLinkStates(paste: Paste, nodes: Nodes): void {
  const views = [...(paste.linkViews?.values() ?? [])];
  const reported = views.flatMap(deadLinksIn);
  // In a two-node cluster, either node's link status applies to both.
  const pair = nodes.list.length === 2 ? views.findLast(({ links }) => links.length > 0)?.links : undefined;
  const connected = pair && new Set(pair.filter(({ isUp }) => isUp).map(({ link }) => link)).size;
  for (const node of nodes.list) node.connectedLinks = connected;
  for (const node of nodes.list.filter(({ isOffline }) => !isOffline)) {
    const { deadPorts = [] } = node;
    const deadLinks = new Set([
      ...reported.filter(({ id }) => id === node.id).map(({ place }) => place),
      ...(node.uplinks ?? []).flatMap(({ ports, links }) =>
        ports.every((port) => deadPorts.includes(port)) ? links : [],
      ),
    ]);

    if (deadLinks.size > 0) node.deadLinks = [...deadLinks].sort();
  }
}
