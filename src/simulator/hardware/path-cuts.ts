/**
 * Helpers for path cuts, which drop packets from one host to another, and the rules for attributing a cut to one
 * host's connection.
 */
import type { HardwareState, PathCut } from './types.ts';

type Paths = Pick<HardwareState, 'hosts' | 'networks' | 'pathCuts'>;
type Direction = 'from' | 'to';

/** Returns the list of path cuts with this one added (`isCut`) or removed. */
export function withPath({ pathCuts }: Paths, { from, to, network }: PathCut, isCut: boolean): PathCut[] {
  const others = pathCuts.filter((cut) => cut.from !== from || cut.to !== to || cut.network !== network);
  return isCut ? [...others, { from, to, network }] : others;
}

/** The path cuts after partitioning the network into `groups`. Earlier cuts between these hosts are replaced. */
export function withPartition(paths: Paths, groups: readonly (readonly string[])[]): PathCut[] {
  const named = [...new Set(groups.flat())].sort();
  const cuts = paths.pathCuts.filter((cut) => !named.includes(cut.from) || !named.includes(cut.to));
  for (const from of named) {
    for (const to of named) {
      if (from === to || groups.some((group) => group.includes(from) && group.includes(to))) continue;
      for (const network of Object.keys(paths.networks)) cuts.push({ from, to, network });
    }
  }
  return cuts;
}

/** The other hosts in a network. */
export function othersIn({ hosts }: Paths, host: string, network: string): readonly string[] {
  return Object.values(hosts)
    .filter(({ name, nics }) => name !== host && nics.some((nic) => nic.network === network))
    .map(({ name }) => name);
}

function areAllCut(paths: Paths, host: string, network: string, direction: Direction): boolean {
  const cuts = paths.pathCuts.filter((cut) => cut.network === network && cut[direction] === host);
  const others = othersIn(paths, host, network);
  const end = direction === 'from' ? 'to' : 'from';
  return others.length > 0 && others.every((other) => cuts.some((cut) => cut[end] === other));
}

function isIsolated(paths: Paths, host: string): boolean {
  return (paths.hosts[host]?.nics ?? [])
    .filter(({ network }) => othersIn(paths, host, network).length > 0)
    .every(({ network }) => areAllCut(paths, host, network, 'from') && areAllCut(paths, host, network, 'to'));
}

/**
 * Whether any cut in the network is attributed to this host. A cut is attributed to the more isolated of its two
 * ends, or to both if they are equal.
 */
export function hasOwnCuts(paths: Paths, host: string, network: string): boolean {
  const extent = (name: string, direction: Direction): number =>
    Number(areAllCut(paths, name, network, direction)) + Number(isIsolated(paths, name));
  return paths.pathCuts.some((cut) => {
    if (cut.network !== network) return false;
    if (cut.from === host) return extent(host, 'from') >= extent(cut.to, 'to');
    return cut.to === host && extent(host, 'to') >= extent(cut.from, 'from');
  });
}

/** Whether the host's connection to the network drops all packets from it, or to it. */
export function dropsAll(paths: Paths, host: string, network: string, direction: Direction): boolean {
  return hasOwnCuts(paths, host, network) && areAllCut(paths, host, network, direction);
}

/**
 * Whether the host is unreachable for the whole network. With only two hosts, a one-way cut does not count, since it
 * could be at either end.
 */
export function isSilenced(paths: Paths, host: string, network: string): boolean {
  const dropped = (['from', 'to'] as const).filter((direction) => dropsAll(paths, host, network, direction));
  return dropped.length === 2 || (dropped.length === 1 && othersIn(paths, host, network).length > 1);
}
