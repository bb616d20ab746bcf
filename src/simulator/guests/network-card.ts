/** Generates MAC addresses for guests' network cards. */

import { drawInts } from '../kernel/random.ts';
import type { Context } from '../kernel/types.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { datacenterConfig } from '../pmxcfs/datacenter.ts';
import type { GuestsWorld } from './types.ts';

/** The prefix registered by Proxmox Server Solutions, used since 8.1. `datacenter.cfg` can override it. */
const MAC_PREFIX = [0xbc, 0x24, 0x11] as const;

/**
 * Generates a MAC address such as `BC:24:11:0A:5C:F2`. Before 8.1 it is fully random and marked as locally
 * administered.
 */
export function newMacAddress<W extends GuestsWorld>(
  { world }: Pick<Context<W>, 'world'>,
  host: string,
): string {
  const draw = () => drawInts(world.kernel, 'guests.mac-address', 3, 0, 255);
  const prefix = isPveAtLeast(world.os[host], '8.1') ? MAC_PREFIX : localPrefix(draw());
  const configured = datacenterConfig(world, host)
    .mac_prefix?.match(/[\da-f]{2}/gi)
    ?.slice(0, 3)
    .map((pair) => Number.parseInt(pair, 16));
  const bytes = [...(configured ? [...configured, ...draw()].slice(0, 3) : prefix), ...draw()];
  return bytes.map((number) => number.toString(16).padStart(2, '0').toUpperCase()).join(':');
}

function localPrefix([first = 0, ...others]: readonly number[]): readonly number[] {
  return [(first & 0xfc) | 0x02, ...others];
}
