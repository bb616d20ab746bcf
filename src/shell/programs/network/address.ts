/** Network and broadcast addresses. */

import { netmask, parseIpv4 } from '#simulator/hardware/ipv4.ts';
import type { Nic } from '#simulator/hardware/types.ts';

/** Formats a 32-bit number as an IPv4 address: `3232235776` → `192.168.1.0`. */
function formatIpv4(value: number): string {
  return [24, 16, 8, 0].map((shift) => (value >>> shift) & 255).join('.');
}

/** The network a NIC is in: `10.10.10.0`. */
export function networkAddress(nic: Pick<Nic, 'address' | 'prefixLength'>): string {
  return formatIpv4(((parseIpv4(nic.address) ?? 0) & netmask(nic.prefixLength)) >>> 0);
}

/** The last address of a NIC's network: `10.10.10.255`. */
export function broadcastAddress(nic: Pick<Nic, 'address' | 'prefixLength'>): string {
  return formatIpv4(((parseIpv4(nic.address) ?? 0) | ~netmask(nic.prefixLength)) >>> 0);
}
