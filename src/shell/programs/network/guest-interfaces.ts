/** The network interfaces visible inside a container or VM. */
import type { World } from '#simulator/cluster.ts';
import { type GuestCard, guestCards } from '#simulator/guests/guest-addresses.ts';
import type { ContainerView } from '../../types.ts';
import type { AddressedView } from './interfaces.ts';

/** Returns a guest's network cards with their addresses. */
export function cardsOf(world: World, host: string, { vmid, isVm }: ContainerView): readonly GuestCard[] {
  return guestCards(world, host, { vmid, type: isVm ? 'qemu' : 'lxc' });
}

/** Returns a guest's loopback interface and network cards, ordered by interface index. */
export function guestInterfaces(world: World, host: string, view: ContainerView): readonly AddressedView[] {
  const hostCards = world.hardware.hosts[host]?.nics.length ?? 0;
  const common = { isUp: true, hasCarrier: true } as const;
  return [
    { index: 1, name: 'lo', kind: 'loopback', mac: '00:00:00:00:00:00', ...common },
    ...cardsOf(world, host, view).map(({ name, mac, address, prefixLength }, number) => ({
      index: number + 2,
      name,
      kind: 'card' as const,
      mac,
      ...common,
      // The index of the veth peer on the host, which follows the host's own cards and bridge.
      ...(view.isVm ? {} : { peer: hostCards + number + 4 }),
      ...(address === undefined ? {} : { nic: { address, prefixLength } }),
    })),
  ];
}
