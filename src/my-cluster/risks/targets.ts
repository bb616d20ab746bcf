/** Finds a guest's failover targets, and the resources that it would lack on them. */

import type { Guest, Node } from '../inventory.ts';
import { qemuTooOld } from '../report/releases.ts';
import { lacksCpus, unconnectedNetwork, unpluggedBridge } from '../report/suitability.ts';
import { isRead } from '../topics.ts';
import { type ClusterIndex, diskStorages, type Finding } from './finding.ts';
import { deadLinkFindings } from './network.ts';

/** The other nodes among which HA chooses when the guest's own node fails. */
export function failoverNodes({ inventory }: ClusterIndex, { node, rule }: Guest): Node[] {
  const others = inventory.nodes.filter(({ name }) => name !== node);
  const ranked = (rule?.nodes ?? []).filter(({ name }) => name !== node);
  if (ranked.length === 0) return rule?.isStrict ? [] : others;
  const top = Math.max(...ranked.map(({ priority }) => priority));
  return others.filter((other) =>
    ranked.some(({ name, priority }) => name === other.name && priority === top),
  );
}

/**
 * Returns a finding for each storage or bridge that the guest needs and the target node lacks, and one if the node
 * has too little RAM, too few CPUs, too old a QEMU or no connection for the guest.
 */
export function missingResourceFindings(lookup: ClusterIndex, guest: Guest, target: Node): Finding[] {
  const place = { guest: guest.id, node: target.name };
  const lacksPool = (pool?: string) =>
    isRead(target, 'pools') &&
    !lookup.inventory.pools.some(
      ({ name, node, assumed }) => name === pool && node === target.name && assumed !== 'copy',
    );
  const storages = [...guest.storages, ...(guest.fileStorages ?? [])]
    .flatMap((id) => lookup.storages.get(id) ?? [])
    .filter(
      ({ kind, pool, nodes, inactiveOn }) =>
        nodes?.includes(target.name) === false ||
        inactiveOn?.includes(target.name) ||
        (kind === 'zfs' && lacksPool(pool)),
    );
  // A bridge that the guest's current node does not list is defined elsewhere, such as in the SDN.
  const home = lookup.inventory.nodes.find(({ name }) => name === guest.node);
  const isTooLarge = guest.type === 'vm' && guest.memoryMib > (target.memoryMib ?? guest.memoryMib);
  const bridges = (guest.bridges ?? []).filter(
    (bridge) => home?.bridges?.includes(bridge) && target.bridges?.includes(bridge) === false,
  );
  const unconnected = unconnectedNetwork(guest, target, lookup.inventory.nodes);
  return [
    ...storages.map(({ id }): Finding => ({ code: 'missingStorage', name: id, ...place })),
    ...bridges.map((name): Finding => ({ code: 'missingBridge', name, ...place })),
    ...(unconnected ? [{ code: 'unconnectedBridge', name: unconnected, ...place } as const] : []),
    ...(unpluggedBridge(guest, target)
      ? deadLinkFindings(target).map((finding) => ({ ...finding, ...place }))
      : []),
    ...(lacksCpus(guest, target) ? [{ code: 'cpu', ...place } as const] : []),
    ...(qemuTooOld(guest, target, lookup.inventory.nodes)
      ? [{ code: 'newMachine', name: guest.machine, ...place } as const]
      : []),
    ...(isTooLarge ? [{ code: 'memory', ...place } as const] : []),
  ];
}

export function needsReplica(lookup: ClusterIndex, guest: Guest): boolean {
  return diskStorages(lookup, guest).some(({ kind }) => kind === 'zfs');
}

export function hasReplicaOn({ replicas }: Guest, node: string): boolean {
  return replicas.some((replica) => replica.node === node);
}
