/** The network interfaces the kernel of a host shows: loopback, cards, and bridges over them. */

import type { World } from '../../../simulator/cluster.ts';
import { hasCarrier } from '../../../simulator/hardware/reachability.ts';
import type { Nic } from '../../../simulator/hardware/types.ts';
import { type LinkChange, linkChanges } from '../../../simulator/os/network/link-history.ts';

export interface InterfaceView {
  readonly index: number;
  readonly name: string;
  readonly kind: 'loopback' | 'card' | 'bridge';
  readonly mac: string;
  /** Whether the interface is administratively up. */
  readonly isUp: boolean;
  readonly hasCarrier: boolean;
  /** The bridge this card is a port of. */
  readonly master?: string;
  /** The card whose address the interface carries; absent on a bridge's port and on loopback. */
  readonly nic?: Nic;
}

/** An interface whose `nic` is reduced to its address. `peer` is the host-side index of a container's veth pair. */
export type AddressedView = Omit<InterfaceView, 'nic'> & {
  readonly nic?: Pick<Nic, 'address' | 'prefixLength'>;
  readonly peer?: number;
};

function addressed(nic: Nic): { readonly nic?: Nic } {
  return nic.address === '' ? {} : { nic };
}

/** All interfaces of a host in the order of their index. */
export function interfacesOf(world: World, host: string): readonly InterfaceView[] {
  const nics = world.hardware.hosts[host]?.nics ?? [];

  const views: InterfaceView[] = [
    { index: 1, name: 'lo', kind: 'loopback', mac: '00:00:00:00:00:00', isUp: true, hasCarrier: true },
  ];
  for (const nic of nics) {
    const master = nic.bridge;
    const common = { mac: nic.mac.toLowerCase(), isUp: !nic.isDown, hasCarrier: hasCarrier(world, nic) };
    const own = master === undefined ? addressed(nic) : { master };
    views.push({ index: views.length + 1, name: nic.name, kind: 'card', ...common, ...own });
  }
  for (const nic of nics) {
    const name = nic.bridge;
    if (name === undefined) continue;
    const common = { mac: nic.mac.toLowerCase(), isUp: !nic.isDown, hasCarrier: hasCarrier(world, nic) };
    views.push({ index: views.length + 1, name, kind: 'bridge', ...common, ...addressed(nic) });
  }
  return views;
}

/** The physical card behind an interface. For a bridge this is its port, whose link state it shares. */
export function cardOf(world: World, host: string, name: string): string | undefined {
  return world.hardware.hosts[host]?.nics.find((nic) => nic.name === name || nic.bridge === name)?.name;
}

/** Lists the times at which an interface gained or lost its link since the host's last boot. */
export function carrierChanges(world: World, host: string, name: string): readonly LinkChange[] {
  const card = cardOf(world, host, name);
  const boot = world.events.findLast((event) => event.type === 'os.boot-started' && event.host === host);
  return linkChanges(world, host).filter(({ nic, seq }) => nic === card && seq > (boot?.seq ?? 0));
}
