/** The names and IP addresses of network interfaces, as seen inside a guest. */

import { isNetworkCard } from '../settings/guest-options.ts';
import { readProperties } from '../settings/property-string.ts';
import { isOn } from '../settings/values.ts';
import { cloudInitDrive } from './cloud-init.ts';
import { guestConfig } from './config.ts';
import type { GuestConfig } from './config-text.ts';
import type { GuestsWorld, RunningGuest } from './types.ts';

export interface GuestCard {
  readonly name: string;
  readonly mac: string;
  /** The card's port on the host, such as `tap100i0`, and the bridge that the port is plugged into. */
  readonly port: string;
  readonly bridge?: string;
  /** The IPv4 address; absent if the interface has neither a static address nor a DHCP lease. */
  readonly address?: string;
  readonly prefixLength: number;
  readonly gateway?: string;
}

/** The PCI slot of a VM's first network card, from which Linux derives the name `ens18`. */
const FIRST_SLOT = 18;
/** The DHCP range of the router in the first network: its first host number and its size. */
const LEASES = { first: 100, count: 150 } as const;

/** The guest's DHCP lease. It is derived from the VMID, so it never changes. */
function lease({ hardware }: GuestsWorld, host: string, vmid: string) {
  const own = hardware.hosts[host]?.nics[0];
  if (!own?.address) return {};
  const network = own.address.replace(/\d+$/, '');
  const address = `${network}${LEASES.first + (Number(vmid) % LEASES.count)}`;
  return { address, prefixLength: own.prefixLength, gateway: `${network}1` };
}

function addressOf(
  world: GuestsWorld,
  host: string,
  vmid: string,
  settings: Readonly<Record<string, string>>,
) {
  const { ip = 'manual', gw: gateway } = settings;
  if (ip === 'dhcp') return lease(world, host, vmid);
  const [address = '', bits] = ip.split('/');
  if (bits === undefined) return {};
  return { address, prefixLength: Number(bits), ...(gateway === undefined ? {} : { gateway }) };
}

/** The IP settings of a network card. A VM without `ipconfigN` uses DHCP. */
function settingsOf(config: GuestConfig, key: string): Readonly<Record<string, string>> {
  const own = readProperties(config[key]);
  return config.rootfs === undefined ? readProperties(config[`ipconfig${key.slice(3)}`] ?? 'ip=dhcp') : own;
}

/** The network cards of a guest that runs on this host, sorted by number. */
export function guestCards(
  world: GuestsWorld,
  host: string,
  { type, vmid }: Pick<RunningGuest, 'type' | 'vmid'>,
): readonly GuestCard[] {
  const config = guestConfig(world, host, type, vmid) ?? {};
  const keys = Object.keys(config).filter(isNetworkCard);
  return keys
    .sort((a, b) => Number(a.slice(3)) - Number(b.slice(3)))
    .map((key) => {
      const number = Number(key.slice(3));
      const usual = type === 'qemu' && !cloudInitDrive(config) ? `ens${FIRST_SLOT + number}` : `eth${number}`;
      const [mac = ''] = /(?:[0-9a-f]{2}:){5}[0-9a-f]{2}/i.exec(config[key] ?? '') ?? [];
      const { name = usual, bridge, link_down } = readProperties(config[key]);
      return {
        name,
        mac: mac.toLowerCase(),
        port: `${type === 'qemu' ? 'tap' : 'veth'}${vmid}i${number}`,
        // QEMU disconnects a card inside the VM, whereas a container's port leaves the bridge.
        ...(bridge === undefined || (type === 'lxc' && isOn(link_down)) ? {} : { bridge }),
        prefixLength: 24,
        ...addressOf(world, host, vmid, settingsOf(config, key)),
      };
    });
}
