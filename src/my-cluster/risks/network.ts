/** Finds risks in the present state and layout of the nodes' networks. */
import type { Cluster } from '../assumptions.ts';
import type { Node, Uplink } from '../inventory.ts';
import { unconnectedNetwork, unpluggedBridge } from '../report/suitability.ts';
import type { RiskCode } from './codes.ts';
import type { Finding } from './finding.ts';

export function deadLinkFindings({ name: node, deadLinks = [], deadPorts = [] }: Node): Finding[] {
  return [...deadLinks.map((link) => `Link ${link}`), ...deadPorts].map((name) => ({
    code: 'linkDown',
    node,
    name,
  }));
}

/**
 * Rates the uplinks of Corosync by the admin guide's "Network Requirements" and "Corosync Over Bonds". One link that is
 * free of storage traffic and of a load-balancing bond is enough.
 */
function corosyncFindings({ inventory: { nodes, guests }, assumptions }: Cluster): Finding[] {
  const disks = new Set(guests.flatMap(({ storages }) => storages));
  const severity = guests.some(({ isHa }) => isHa) ? 'warning' : 'note';
  const hazardsOf = ({ isBalancing, storages }: Uplink): RiskCode[] => [
    ...(isBalancing ? (['corosyncBondMode'] as const) : []),
    ...(storages.some((id) => disks.has(id)) ? (['corosyncOnStorage'] as const) : []),
  ];
  return nodes.flatMap(({ name: node, uplinks = [] }): Finding[] => {
    const own = uplinks.filter(({ links }) => links.length > 0);
    const [first, second] = own;
    if (!first || own.flatMap(({ links }) => links).length < assumptions.links) return [];
    const hazards = own.every((uplink) => hazardsOf(uplink).length > 0)
      ? own.flatMap((uplink) =>
          hazardsOf(uplink).map((code): Finding => ({ code, severity, node, name: uplink.name })),
        )
      : [];
    // The failure table reveals a single cable.
    return second || first.ports.length === 1
      ? hazards
      : [...hazards, { code: 'sharedBond', node, name: first.name }];
  });
}

/** Findings for guests that clients cannot reach even now. */
function cutOffFindings({ inventory: { nodes, guests } }: Cluster): Finding[] {
  return guests.flatMap((guest): Finding[] => {
    const home = nodes.find(({ name }) => name === guest.node);
    if (!home || guest.isStopped || guest.isNodeAssumed) return [];
    if (unpluggedBridge(guest, home))
      return deadLinkFindings(home).map((finding) => ({ ...finding, guest: guest.id, severity: 'critical' }));
    const name = unconnectedNetwork(guest, home, nodes);
    return name === undefined ? [] : [{ code: 'unconnectedBridge', guest: guest.id, node: home.name, name }];
  });
}

export function networkFindings(cluster: Cluster): Finding[] {
  const { nodes } = cluster.inventory;
  return [
    ...nodes.flatMap(deadLinkFindings),
    ...corosyncFindings(cluster),
    ...cutOffFindings(cluster),
    ...nodes
      .filter(({ uplinks }) => uplinks?.some(({ isMesh }) => isMesh))
      .map(({ name }): Finding => ({ code: 'storageMesh', node: name })),
  ];
}
