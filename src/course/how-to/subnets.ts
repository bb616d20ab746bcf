/** Recognises the addresses that a reader types, and their subnets. */

export const isIpv4 = (text: string): boolean =>
  /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/.test(text);

export function isIpv6(text: string): boolean {
  const halves = text.split('::');
  const groups = halves.flatMap((half) => (half ? half.split(':') : []));
  if (groups.length === 0 || !groups.every((group) => /^[\da-f]{1,4}$/i.test(group))) return false;
  return halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
}

/** A key for the /24 or, with IPv6, the /64 that an address is in. Undefined for any other text. */
export function subnetOf(text = ''): string | undefined {
  const address = text.replace(/\/\d+$/, '');
  if (isIpv4(address)) return address.replace(/\d+$/, '');
  if (!isIpv6(address)) return undefined;
  const [head = [], tail = []] = address.split('::').map((half) => (half ? half.split(':') : []));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill('0'), ...tail];
  return String(groups.slice(0, 4).map((group) => Number.parseInt(group, 16)));
}
