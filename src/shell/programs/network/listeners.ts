/** The sockets on which the services of a host listen. */
import type { World } from '#simulator/cluster.ts';
import { configuredNode } from '#simulator/quorum/paths.ts';

export interface Listener {
  readonly unit: string;
  readonly protocol: 'tcp' | 'udp';
  readonly address: string;
  readonly port: number;
  readonly backlog: number;
}

/** The listening sockets of simulated services whose address and port never change. */
const FIXED: readonly Listener[] = [
  { unit: 'chrony', protocol: 'udp', address: '127.0.0.1', port: 323, backlog: 0 },
  { unit: 'pvedaemon', protocol: 'tcp', address: '127.0.0.1', port: 85, backlog: 4096 },
  { unit: 'pveproxy', protocol: 'tcp', address: '*', port: 8006, backlog: 4096 },
  { unit: 'spiceproxy', protocol: 'tcp', address: '*', port: 3128, backlog: 4096 },
  { unit: 'corosync-qnetd', protocol: 'tcp', address: '*', port: 5403, backlog: 10 },
];

/** The port of corosync's link 0. Link N uses this port plus N. */
const COROSYNC_PORT = 5405;

/** Returns corosync's sockets: one on each of the node's link addresses. */
function corosyncListeners(world: World, host: string): readonly Listener[] {
  const running = world.quorum.corosync[host];
  const own = running && configuredNode(running, running.nodeId);
  return Object.entries(own?.addresses ?? {}).map(([link, address]) => ({
    unit: 'corosync',
    protocol: 'udp',
    address,
    port: COROSYNC_PORT + Number(link),
    backlog: 0,
  }));
}

function sshListeners(world: World, host: string): readonly Listener[] {
  const { port: ports = [], listenaddress = [] } = world.os[host]?.sshd ?? {};
  return listenaddress.flatMap((address) =>
    ports.map(
      (port): Listener => ({ unit: 'ssh', protocol: 'tcp', address, port: Number(port), backlog: 128 }),
    ),
  );
}

export function listenersOf(world: World, host: string): Listener[] {
  return [...sshListeners(world, host), ...FIXED, ...corosyncListeners(world, host)].filter(
    ({ unit }) => world.os[host]?.units[unit]?.active === 'active',
  );
}
