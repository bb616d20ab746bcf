/** The network interfaces the kernel of a host shows: loopback, cards, bridges, and the ports of guests. */

import type { World } from '#simulator/cluster.ts';
import { guestCards } from '#simulator/guests/guest-addresses.ts';
import { hasCarrier } from '#simulator/hardware/reachability.ts';
import type { Nic } from '#simulator/hardware/types.ts';
import { type LinkChange, linkChanges } from '#simulator/os/network/link-history.ts';

export interface InterfaceView {
  readonly index: number;
  readonly name: string;
  readonly kind: 'loopback' | 'card' | 'bridge' | 'tap' | 'veth';
  readonly mac: string;
  /** Whether the interface is administratively up. */
  readonly isUp: boolean;
  readonly hasCarrier: boolean;
  /** The bridge this interface is a port of. */
  readonly master?: string;
  /** The index of the other end of a container's veth pair. */
  readonly peer?: number;
  /** The physical card behind the interface. For a bridge this is its uplink. */
  readonly card?: Nic;
  /** The card whose address the interface carries; absent on a bridge's port and on loopback. */
  readonly nic?: Nic;
}

/** An interface whose `nic` is reduced to its address. */
export type AddressedView = Omit<InterfaceView, 'nic'> & {
  readonly nic?: Pick<Nic, 'address' | 'prefixLength'>;
};

function addressed(nic: Nic): { readonly nic?: Nic } {
  return nic.address === '' ? {} : { nic };
}

function guestPorts(world: World, host: string): Omit<InterfaceView, 'index'>[] {
  return Object.values(world.guests.running[host] ?? {}).flatMap((guest) =>
    guestCards(world, host, guest).map(({ port, bridge, mac }, position) => ({
      name: port,
      ...(guest.type === 'qemu' ? { kind: 'tap' as const } : { kind: 'veth' as const, peer: position + 2 }),
      mac: `fe${mac.slice(2)}`,
      isUp: true,
      hasCarrier: true,
      ...(bridge === undefined ? {} : { master: bridge }),
    })),
  );
}

/** All interfaces of a host in the order of their index. */
export function interfacesOf(world: World, host: string): readonly InterfaceView[] {
  const nics = world.hardware.hosts[host]?.nics ?? [];
  const ports = guestPorts(world, host);
  const views: InterfaceView[] = [
    { index: 1, name: 'lo', kind: 'loopback', mac: '00:00:00:00:00:00', isUp: true, hasCarrier: true },
  ];
  for (const nic of nics) {
    const master = nic.bridge;
    const common = { mac: nic.mac.toLowerCase(), isUp: !nic.isDown, hasCarrier: hasCarrier(world, nic) };
    const own = master === undefined ? addressed(nic) : { master };
    views.push({ index: views.length + 1, name: nic.name, kind: 'card', card: nic, ...common, ...own });
  }
  for (const nic of nics) {
    const name = nic.bridge;
    if (name === undefined) continue;
    // A bridge has a carrier while any of its ports has one, even a guest's.
    const isLinked = hasCarrier(world, nic) || (!nic.isDown && ports.some(({ master }) => master === name));
    const common = { mac: nic.mac.toLowerCase(), isUp: !nic.isDown, hasCarrier: isLinked };
    views.push({ index: views.length + 1, name, kind: 'bridge', card: nic, ...common, ...addressed(nic) });
  }
  for (const port of ports) views.push({ index: views.length + 1, ...port });
  return views;
}

/** Lists the times at which an interface gained or lost its link since the host's last boot. */
export function carrierChanges(world: World, host: string, name: string): readonly LinkChange[] {
  const card = interfacesOf(world, host).find((view) => view.name === name)?.card?.name;
  const boot = world.events.findLast((event) => event.type === 'os.boot-started' && event.host === host);
  return linkChanges(world, host).filter(({ nic, seq }) => nic === card && seq > (boot?.seq ?? 0));
}
