/** The addresses and routes of a host, from its network configuration. */
import type { PastedInterface, PastedNetwork } from '../parse/network-facts.ts';
import { optionValues } from './interface-stack.ts';
import { contains, parseSubnet, type Subnet } from './subnets.ts';

interface Route {
  readonly subnet: Subnet;
  /** The name of the interface. */
  readonly through: string;
}

export interface Routing {
  /** The host's own addresses. */
  readonly addresses: readonly Route[];
  /** The interfaces that have a static or dynamically assigned address. */
  readonly addressed: readonly string[];
  /** The first setting that could change the routes and was not understood. */
  readonly unclear?: { readonly number: number; readonly text: string };
  /** The interfaces of the most specific routes to an address. */
  routeTo(address: Subnet): string[];
}

const ADD_ROUTE = /\bip (?:-[46] )?r(?:oute?)? (?:add|replace|append) (\S+)(.*)/;
/** Commands that build a part of the network which the stanzas do not show. */
const REWIRES =
  /\bip (?:-[46] )?(?:rule|a(?:ddr(?:ess)?)? add|link add|link set .*master)\b|\broute add\b|\b(?:brctl addif|ifenslave|ovs-vsctl .*add-(?:port|bond))\b/;
const ROUTES_MAX = 4000;

const defaultRouteSubnet = (bits: Subnet['bits']): Subnet => ({ value: 0n, bits, prefix: 0 });
const familyOf = (address: string) => (address.includes(':') ? 128 : 32);

function addressesOf(stanza: PastedInterface): (Subnet | undefined)[] {
  const masks = optionValues(stanza, 'netmask', 'netmask6');
  const isIpv4Mask = (mask: string) => mask.includes('.') || Number(mask) <= 32;
  return optionValues(stanza, 'address', 'address6').map((address) =>
    parseSubnet(
      address,
      masks.find((mask) => isIpv4Mask(mask) === (familyOf(address) === 32)),
    ),
  );
}

function staticRoute(command: string, stanza: PastedInterface, own: readonly Route[]): Route | undefined {
  const [, target, rest = ''] = ADD_ROUTE.exec(command) ?? [];
  if (target === undefined || /\b(?:table|nexthop)\b/.test(rest)) return undefined;
  const [via = '', device] = [/ via (\S+)/.exec(rest)?.[1], / dev ([\w.:-]+)/.exec(rest)?.[1]];
  const router = parseSubnet(via);
  const subnet = target === 'default' ? defaultRouteSubnet(familyOf(via)) : parseSubnet(target);
  const through = device ?? own.find((each) => router && contains(each.subnet, router))?.through;
  return subnet && { subnet, through: through ?? stanza.name };
}

export function routingOf({ interfaces }: PastedNetwork): Routing {
  const stanzas = [...interfaces.values()].filter(({ name, options }) => name !== 'lo' || options.size > 0);
  const addresses: Route[] = [];
  let unclear: Routing['unclear'];
  for (const stanza of stanzas)
    for (const subnet of addressesOf(stanza)) {
      if (subnet && addresses.length < ROUTES_MAX) addresses.push({ subnet, through: stanza.name });
      else unclear ??= { number: stanza.line, text: `iface ${stanza.name}` };
    }
  const routes = [...addresses];
  for (const stanza of stanzas) {
    for (const gateway of optionValues(stanza, 'gateway', 'gateway6').slice(0, 2))
      routes.push({ subnet: defaultRouteSubnet(familyOf(gateway)), through: stanza.name });
    for (const hook of stanza.hooks) {
      const route = routes.length < ROUTES_MAX ? staticRoute(hook.text, stanza, addresses) : undefined;
      if (route) routes.push(route);
      else if (ADD_ROUTE.test(hook.text) || REWIRES.test(hook.text)) unclear ??= hook;
    }
  }
  const dynamic = stanzas.filter(({ isDynamic }) => isDynamic).map(({ name }) => name);
  return {
    addresses,
    addressed: [...new Set([...addresses.map(({ through }) => through), ...dynamic])],
    unclear,
    routeTo(address) {
      const matches = routes.filter(({ subnet }) => contains(subnet, address));
      const longest = Math.max(0, ...matches.map(({ subnet }) => subnet.prefix));
      const best = matches.filter(({ subnet }) => subnet.prefix === longest).map(({ through }) => through);
      // Addresses assigned by DHCP are not in the file and may match more closely than the default route.
      return longest === 0 ? [...best, ...dynamic] : best;
    },
  };
}
