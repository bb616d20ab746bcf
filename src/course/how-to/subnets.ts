/** Recognises the addresses that a reader types, and their subnets. */

export const isIpv4 = (text: string): boolean =>
  /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/.test(text);

export function isIpv6(text: string): boolean {
  const halves = text.split('::');
  const groups = halves.flatMap((half) => (half ? half.split(':') : []));
  if (groups.length === 0 || !groups.every((group) => /^[\da-f]{1,4}$/i.test(group))) return false;
  return halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
}

/** The IP version, followed by the address's bits, so that all its spellings are equal. Empty for any other text. */
export function bitsOf(address = ''): string {
  const binary = (parts: string[], radix: number, width: number): string =>
    parts.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, '0')).join('');
  if (isIpv4(address)) return `4${binary(address.split('.'), 10, 8)}`;
  if (!isIpv6(address)) return '';
  const [head = '', tail = ''] = address.split('::').map((half) => binary(half.match(/\w+/g) ?? [], 16, 16));
  return `6${head.padEnd(128 - tail.length, '0')}${tail}`;
}

/** What `bitsOf` begins with for each address in a network. Without a prefix length, that is a /24 or a /64. */
export function prefixOf(network = ''): string {
  const [address = '', length = isIpv4(address) ? 24 : 64] = network.split('/');
  return bitsOf(address).slice(0, 1 + Number(length));
}

/** Whether an address is the first of the subnet with this prefix, or with IPv4 its last. A /31 or /127 reserves neither. */
export function isEdgeOf(prefix: string, address?: string): boolean {
  const rest = bitsOf(address).slice(prefix.length);
  return /^00+$/.test(rest) || (prefix.startsWith('4') && /^11+$/.test(rest));
}

/** A test for an address or network that begins in one of the networks. */
export function within(...networks: string[]): Pick<RegExp, 'test'> {
  const prefixes = networks.map((network) => prefixOf(network));
  return { test: (text) => prefixes.some((prefix) => bitsOf(text.split('/')[0]).startsWith(prefix)) };
}
