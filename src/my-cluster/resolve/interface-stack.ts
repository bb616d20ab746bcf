/** Follows an interface down through bridges, VLANs and bonds to the cables that it uses. */
import type { PastedInterface, PastedNetwork } from '../parse/network-facts.ts';

/** A physical port or a bond. */
export interface Carrier {
  readonly name: string;
  readonly ports: readonly string[];
  /** A broadcast bond, whose cables usually lead to one other node each. */
  readonly isMesh: boolean;
  readonly isBalancing?: boolean;
}

/** Names that are never a physical port. */
const VIRTUAL = /^(?:lo$|(?:vmbr|br|bond|vlan|wg|tun|tap|veth)\d|dummy|vxlan|vrf|tailscale|zt)/;
const PORT_NAME = /^[a-z\d][\w-]{0,39}$/i;
/** Open vSwitch's type for a host interface on a bridge. */
const INTERNAL_PORT = 'OVSIntPort';
const PORTS_MAX = 16;
/** The modes of a Linux bond, in the order of their numbers. The first is the default. */
const BOND_MODES = [
  'balance-rr',
  'active-backup',
  'balance-xor',
  'broadcast',
  '802.3ad',
  'balance-tlb',
  'balance-alb',
];

export function optionValues(stanza: PastedInterface | undefined, ...keys: string[]): string[] {
  return keys.flatMap((key) => stanza?.options.get(key) ?? []);
}

export function isBridge(stanza: PastedInterface): boolean {
  return stanza.options.has('bridge-ports') || optionValues(stanza, 'ovs-type').includes('OVSBridge');
}

/** Maps each interface to the interfaces directly below it, through which it sends packets. */
function lowerInterfaces({ interfaces }: PastedNetwork): Map<string, Set<string>> {
  const lower = new Map<string, Set<string>>();
  const add = (upper: string, name: string) => lower.set(upper, (lower.get(upper) ?? new Set()).add(name));
  for (const stanza of interfaces.values()) {
    const { name } = stanza;
    const isInternal = optionValues(stanza, 'ovs-type').includes(INTERNAL_PORT);
    for (const port of optionValues(stanza, 'bridge-ports', 'ovs-ports', 'vlan-raw-device')) {
      if (port === 'none') continue;
      add(name, port);
      // SDN joins two bridges with a veth pair.
      for (const peer of optionValues(interfaces.get(port), 'veth-peer-name')) add(peer, name);
    }
    for (const port of optionValues(stanza, 'bond-slaves', 'slaves', 'ovs-bonds'))
      if (port !== 'none') add(name, port);
    for (const bond of optionValues(stanza, 'bond-master')) add(bond, name);
    for (const bridge of optionValues(stanza, 'ovs-bridge')) {
      if (isInternal) add(name, bridge);
      else add(bridge, name);
    }
  }
  return lower;
}

function isBond(stanza: PastedInterface | undefined): boolean {
  return ['bond-slaves', 'slaves', 'ovs-bonds', 'bond-mode'].some((key) => stanza?.options.has(key));
}

/** A bond's mode, with Open vSwitch's modes as their Linux equivalents; undefined if it is not a known one. */
function bondModeOf(stanza: PastedInterface | undefined): string | undefined {
  if (stanza?.options.has('ovs-bonds')) {
    const options = optionValues(stanza, 'ovs-options').join(' ');
    const mode = /\bbond_mode=(\S+)/.exec(options)?.[1] ?? 'active-backup';
    if (mode === 'balance-tcp' || /\blacp=(?:active|passive)/.test(options)) return '802.3ad';
    return /^(?:active-backup|balance-slb)$/.test(mode) ? mode : undefined;
  }
  const [written = '0'] = optionValues(stanza, 'bond-mode');
  return BOND_MODES.find((each, number) => written === each || written === String(number));
}

/** Whether link monitoring is enabled. Without it, a bond keeps sending on a dead cable. */
function isMonitored(stanza: PastedInterface | undefined): boolean {
  return (
    optionValues(stanza, 'bond-miimon')[0] !== '0' || Number(optionValues(stanza, 'bond-arp-interval')[0]) > 0
  );
}

/**
 * Returns the function that finds the carriers of an interface: none for a bridge without ports, several for a bridge with
 * several, and undefined if the configuration does not show them. `tunnelEnds` names the interfaces that a VXLAN leaves through.
 */
export function carrierFinder(
  network: PastedNetwork,
  tunnelEnds: (stanza: PastedInterface) => readonly string[],
): (name: string) => Carrier[] | undefined {
  const lower = lowerInterfaces(network);

  function below(name: string, stanza: PastedInterface | undefined): readonly string[] {
    if (stanza?.options.has('vxlan-id')) return tunnelEnds(stanza);
    const parent = /^(.+)(?:\.\d+|:\w+)$/.exec(name)?.[1];
    return [...(lower.get(name) ?? (parent === undefined ? [] : [parent]))];
  }

  /**
   * Walks down the stack from `start` and returns the ports at the bottom. Stops at bonds unless `entersBonds` is
   * set.
   */
  function ends(start: Iterable<string>, entersBonds: boolean): string[] | undefined {
    const found: string[] = [];
    const seen = new Set(start);
    for (const name of seen) {
      const stanza = network.interfaces.get(name);
      const next = below(name, stanza);
      const isVirtual =
        VIRTUAL.test(name) ||
        isBond(stanza) ||
        ['link-type', 'veth-peer-name', 'vxlan-id'].some((key) => stanza?.options.has(key));
      if (next.length > 0 && isBond(stanza) && !entersBonds) found.push(name);
      else if (next.length > 0) for (const each of next) seen.add(each);
      else if (stanza && isBridge(stanza)) continue;
      else if (isVirtual || !PORT_NAME.test(name) || /^(?:all|glob|regex)$/.test(name)) return undefined;
      else found.push(name);
    }
    return found;
  }

  function carrierOf(name: string): Carrier | undefined {
    const stanza = network.interfaces.get(name);
    const ports = ends([name], true) ?? [];
    if (ports.length === 0 || ports.length > PORTS_MAX || !isMonitored(stanza)) return undefined;
    if (ports.length === 1) return { name, ports, isMesh: false };
    const mode = bondModeOf(stanza);
    return mode === undefined
      ? undefined
      : { name, ports, isMesh: mode === 'broadcast', isBalancing: mode.startsWith('balance-') };
  }

  const known = new Map<string, Carrier[] | undefined>();
  return (name) => {
    if (!known.has(name)) {
      const carriers = ends([name], false)?.map(carrierOf);
      known.set(name, carriers?.every((carrier) => carrier !== undefined) ? carriers : undefined);
    }
    return known.get(name);
  };
}
