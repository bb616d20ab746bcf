/** Network cards and what gets through their cables. Comes to the page with the simulator. */
import type { World } from '../../../simulator/cluster.ts';
import type { Host, Nic } from '../../../simulator/hardware/types.ts';
import type { DrawnPort } from './parts.ts';

/** Everybody else in a network. */
export function othersIn({ hardware }: World, host: string, network: string): readonly string[] {
  return Object.values(hardware.hosts)
    .filter(({ name, nics }) => name !== host && nics.some((nic) => nic.network === network))
    .map(({ name }) => name);
}

/** Is every way from, or to, this host cut in the network? */
function isDead(world: World, host: string, network: string, direction: 'from' | 'to'): boolean {
  const cuts = world.hardware.pathCuts.filter((cut) => cut.network === network && cut[direction] === host);
  const others = othersIn(world, host, network);
  const end = direction === 'from' ? 'to' : 'from';
  return others.length > 0 && others.every((other) => cuts.some((cut) => cut[end] === other));
}

function isIsolated(world: World, host: string): boolean {
  return (world.hardware.hosts[host]?.nics ?? [])
    .filter(({ network }) => othersIn(world, host, network).length > 0)
    .every(({ network }) => isDead(world, host, network, 'from') && isDead(world, host, network, 'to'));
}

/** A cut path has two ends. It counts against this host unless the host at the other end is cut off more widely. */
export function hasOwnCuts(world: World, host: string, network: string): boolean {
  const extent = (name: string, direction: 'from' | 'to') =>
    Number(isDead(world, name, network, direction)) + Number(isIsolated(world, name));
  return world.hardware.pathCuts.some((cut) => {
    if (cut.network !== network) return false;
    if (cut.from === host) return extent(host, 'from') >= extent(cut.to, 'to');
    return cut.to === host && extent(host, 'to') >= extent(cut.from, 'from');
  });
}

function carried(isPlugged: boolean, isMute: boolean, isDeaf: boolean): DrawnPort['carries'] {
  if (!isPlugged || (isMute && isDeaf)) return 'nothing';
  if (isMute) return 'heard';
  return isDeaf ? 'sent' : 'both';
}

function portOf(world: World, host: string, { name, network, cable }: Nic): DrawnPort {
  const { networks } = world.hardware;
  const hasCuts = hasOwnCuts(world, host, network);
  const isMute = hasCuts && isDead(world, host, network, 'from');
  const isDeaf = hasCuts && isDead(world, host, network, 'to');
  const hasOthers = othersIn(world, host, network).length > 0;
  return {
    kind: 'port',
    host,
    name,
    label: networks[network]?.label ?? network,
    switch: networks[network]?.switch ?? network,
    carries: carried(cable === 'plugged', isMute, isDeaf),
    harms: [
      { kind: 'cable', name, isDone: cable !== 'plugged' },
      ...(hasOthers
        ? [
            { kind: 'sending' as const, name: network, isDone: isMute },
            { kind: 'hearing' as const, name: network, isDone: isDeaf },
          ]
        : []),
    ],
  };
}

export function portsOf(world: World, { name, nics }: Host): readonly DrawnPort[] {
  return nics.map((nic) => portOf(world, name, nic));
}
