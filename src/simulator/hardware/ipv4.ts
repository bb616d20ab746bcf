/** IPv4 addresses and subnets. */

import type { Nic } from './types.ts';

/** Parses a dotted-quad address into an unsigned 32-bit number; undefined if it is malformed. */
export function parseIpv4(text: string): number | undefined {
  const parts = text.split('.');
  if (parts.length !== 4) return undefined;
  let value = 0;
  for (const part of parts) {
    if (!/^\d{1,3}$/.test(part) || Number(part) > 255) return undefined;
    value = value * 256 + Number(part);
  }
  return value;
}

/** The prefix as a mask: 24 → 0xffffff00. */
export function netmask(prefixLength: number): number {
  return prefixLength === 0 ? 0 : (0xffffffff << (32 - prefixLength)) >>> 0;
}

/** Whether the address is in this NIC's subnet. */
export function isOnLink(nic: Nic, address: string): boolean {
  const value = parseIpv4(address);
  const own = parseIpv4(nic.address);
  const mask = netmask(nic.prefixLength);
  return value !== undefined && own !== undefined && (value & mask) === (own & mask);
}
