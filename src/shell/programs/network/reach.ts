/** Determines whether a packet from a host reaches an IP address. */

import type { World } from '#simulator/cluster.ts';
import { isOnLink, parseIpv4 } from '#simulator/hardware/ipv4.ts';
import {
  canReachAddress,
  canSend,
  findAddress,
  latencyMs,
  passesPackets,
} from '#simulator/hardware/reachability.ts';
import type { Host, Nic } from '#simulator/hardware/types.ts';

export type Reachability =
  /** A reply arrives. `oneWayMs` is the network latency. */
  | { readonly kind: 'answers'; readonly host: string; readonly oneWayMs: number; readonly isLocal: boolean }
  /** No host on the link answers ARP, so the local kernel reports the error. */
  | { readonly kind: 'unreachable'; readonly source: string }
  /** The packet is dropped without a reply or an error. */
  | { readonly kind: 'silent' }
  | { readonly kind: 'no-route' };

/** The `gateway` line of `/etc/network/interfaces`, as it was last applied. */
export function defaultGateway(world: World, host: string): string | undefined {
  return world.hardware.hosts[host]?.nics.find(({ gateway }) => gateway)?.gateway;
}

/** The NIC a packet to this address leaves through: the one in the address's network, else the gateway's. */
export function outgoingNic(world: World, host: string, address: string): Nic | undefined {
  const nics = world.hardware.hosts[host]?.nics ?? [];
  const direct = nics.filter((nic) => isOnLink(nic, address));
  const longest = direct.reduce<Nic | undefined>(
    (best, nic) => (best === undefined || nic.prefixLength > best.prefixLength ? nic : best),
    undefined,
  );
  const gateway = defaultGateway(world, host);
  return longest ?? (gateway === undefined ? undefined : nics.find((nic) => isOnLink(nic, gateway)));
}

/** Whether the host's operating system is running and can reply. */
export function isAnswering(world: World, host: string): boolean {
  const boot = world.os[host]?.boot;
  return world.hardware.hosts[host]?.power === 'on' && (boot === 'up' || boot === 'shutting-down');
}

function isOwnAddress(host: Host | undefined, address: string): boolean {
  return /^127\./.test(address) || host?.nics.some((nic) => nic.address === address) === true;
}

/** Traces a packet from `host` to an IPv4 address and back, in the current state of the network. */
export function checkReachability(world: World, host: string, address: string, through?: Nic): Reachability {
  const machine = world.hardware.hosts[host];
  if (parseIpv4(address) === undefined || !machine) return { kind: 'no-route' };
  if (isOwnAddress(machine, address)) return { kind: 'answers', host, oneWayMs: 0, isLocal: true };
  const nic = through ?? outgoingNic(world, host, address);
  if (!nic) return { kind: 'no-route' };
  const target = findAddress(world, address);
  if (!isOnLink(nic, address)) return passesPackets(world, nic) ? { kind: 'silent' } : unreachable(nic);
  if (!target) return unreachable(nic);
  const isUp =
    passesPackets(world, nic) && passesPackets(world, target.nic) && isAnswering(world, target.host);
  if (!isUp) return unreachable(nic);
  if (target.nic.network !== nic.network) {
    // Crossed cables: Linux accepts a packet on any port and replies through the port that has the address.
    // The reply arrives on another port than the request left by, so a sender that is bound to its port misses it.
    if (!canSend(world, host, target.host, nic.network)) return unreachable(nic);
    const isReplied =
      isOnLink(target.nic, nic.address) && canSend(world, target.host, host, target.nic.network);
    if (through || !isReplied) return { kind: 'silent' };
  } else if (!canReachAddress(world, host, address)) return { kind: 'silent' };
  return { kind: 'answers', host: target.host, oneWayMs: latencyMs(world, nic.network), isLocal: false };
}

function unreachable(nic: Nic): Reachability {
  return { kind: 'unreachable', source: nic.address };
}
