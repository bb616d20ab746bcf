/** Resolves the addresses at which cluster nodes reach each other. */

import { canReachAddress, findAddress } from '../hardware/reachability.ts';
import { hostsAddresses } from '../os/network/names.ts';
import type { OsWorld } from '../os/types.ts';
import type { PmxcfsWorld } from './types.ts';

/** The host name without its domain. */
export function shortHostname(world: OsWorld, host: string): string {
  return (world.os[host]?.hostname ?? host).replace(/\..*/, '');
}

/** The first non-loopback address that a host's own name resolves to. pmxcfs does not start without one. */
export function resolveOwnName(world: OsWorld, host: string): string | undefined {
  return hostsAddresses(world, host, shortHostname(world, host)).find(
    (address) => !address.startsWith('127.'),
  );
}

/** A host's own address: the one that its /etc/hosts gives for its name, or else that of its first network card. */
export function hostAddress(world: OsWorld, host: string): string | undefined {
  return resolveOwnName(world, host) ?? world.hardware.hosts[host]?.nics[0]?.address;
}

/** The address of a node in this host's `.members`, as that node's pmxcfs resolved it at start-up. */
export function nodeAddress(world: PmxcfsWorld, host: string, node: string): string {
  return world.pmxcfs.hosts[host]?.process?.addresses[node] ?? hostAddress(world, node) ?? node;
}

/** The error for a node that this host has not met since its pmxcfs started, and that /etc/hosts does not name. */
export function nameLookupError(world: PmxcfsWorld, host: string, node: string): string | undefined {
  if (world.pmxcfs.hosts[host]?.process?.addresses[node] ?? hostsAddresses(world, host, node)[0])
    return undefined;
  return `hostname lookup '${node}' failed - failed to get address info for: ${node}: Temporary failure in name resolution`;
}

/** Whether another node is up and reachable at its address. */
export function canReachNode(world: PmxcfsWorld, host: string, node: string): boolean {
  const address = nodeAddress(world, host, node);
  return (
    world.os[node]?.boot === 'up' &&
    findAddress(world, address)?.host === node &&
    canReachAddress(world, host, address)
  );
}
