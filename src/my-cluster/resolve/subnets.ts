/** IPv4 and IPv6 addresses with their prefixes. */
import { netmask, parseIpv4 } from '#simulator/hardware/ipv4.ts';

export interface Subnet {
  /** The whole address, including its host part. */
  readonly value: bigint;
  readonly bits: 32 | 128;
  readonly prefix: number;
}

function parseIpv6(text: string): bigint | undefined {
  const [head = [], tail, extra] = text.split('::').map((part) => (part === '' ? [] : part.split(':')));
  const missing = 8 - head.length - (tail?.length ?? 0);
  if (extra || (tail ? missing < 1 : missing !== 0)) return undefined;
  const groups = [...head, ...Array<string>(missing).fill('0'), ...(tail ?? [])];
  if (!groups.every((group) => /^[\da-f]{1,4}$/i.test(group))) return undefined;
  return BigInt(`0x${groups.map((group) => group.padStart(4, '0')).join('')}`);
}

function prefixOf(mask: string, bits: number): number | undefined {
  if (/^\d{1,3}$/.test(mask)) return Number(mask) <= bits ? Number(mask) : undefined;
  const value = parseIpv4(mask);
  return Array.from({ length: 33 }, (_, prefix) => prefix).find((prefix) => netmask(prefix) === value);
}

/** Reads `10.0.0.1/24`, `fd00::1/64`, or an address with a separate netmask. Without either, it is a single address. */
export function parseSubnet(text: string, separateMask?: string): Subnet | undefined {
  const [address = '', mask = separateMask] = text.split('/');
  const bits = address.includes(':') ? 128 : 32;
  const value = bits === 128 ? parseIpv6(address.replace(/%.*/, '')) : parseIpv4(address);
  const prefix = mask === undefined ? bits : prefixOf(mask, bits);
  return value === undefined || prefix === undefined ? undefined : { value: BigInt(value), bits, prefix };
}

export function contains({ value, bits, prefix }: Subnet, address: Subnet): boolean {
  const hostBits = BigInt(bits - prefix);
  return bits === address.bits && value >> hostBits === address.value >> hostBits;
}

export function isSameAddress(one: Subnet, other: Subnet): boolean {
  return one.bits === other.bits && one.value === other.value;
}
