/** Implements the API endpoint `/nodes/NODE/qemu/VMID/status/current` and its `lxc` counterpart. */

import type { World } from '#simulator/cluster.ts';
import { runStateOf } from '#simulator/guests/pausing.ts';
import type { GuestFile } from '#simulator/pmxcfs/guests.ts';
import { guestRow } from './guests.ts';
import { haStateOf } from './resources.ts';
import type { ApiObject } from './schema.ts';

/** Returns a guest's status: the same fields as in the node's guest list, plus its HA and QEMU states. */
export function currentStatus(world: World, host: string, type: GuestFile['type'], vmid: string): ApiObject {
  const state = haStateOf(world, host, type, vmid);
  const ha = state === undefined ? { managed: 0 } : { managed: 1, state };
  const qmpstatus = type === 'qemu' ? runStateOf(world.guests.running[host]?.[vmid]) : undefined;
  return { ...guestRow(world, { node: host, type, vmid }), ha, qmpstatus };
}
