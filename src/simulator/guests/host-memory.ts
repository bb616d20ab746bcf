/**
 * Models a host's memory limit for VMs. Linux overcommits: it rejects only a single allocation larger than RAM plus
 * swap, and kills a process when memory actually runs out.
 */

import { usableMemoryBytes } from '../hardware/memory.ts';
import { type LogTable, PRIORITY } from '../os/log-line.ts';
import { guestConfig, guestMemoryBytes } from './config.ts';
import type { GuestConfig } from './config-text.ts';
import type { GuestsWorld, RunningGuest } from './types.ts';
import { guestUsage } from './usage.ts';

/** The approximate memory use of a node's kernel and services. */
const SYSTEM_BYTES = 1.5 * 2 ** 30;

/** The host's usable RAM plus swap. */
function capacityBytes(world: GuestsWorld, host: string): number {
  const machine = world.hardware.hosts[host];
  const swap = machine?.systemDisk?.group?.volumes.find(({ name }) => name === 'swap');
  return machine ? usableMemoryBytes(machine) + (swap?.sizeBytes ?? 0) : 0;
}

/** Whether QEMU can allocate the memory of a VM (`vm.overcommit_memory` 0). */
export function canAllocate(world: GuestsWorld, host: string, config: GuestConfig): boolean {
  return guestMemoryBytes(config) <= capacityBytes(world, host);
}

/**
 * The VMs that run on a host, with the memory that each occupies. Containers are omitted, because their `memory` is
 * only an upper limit.
 */
export function residentVms(world: GuestsWorld, host: string) {
  return Object.values(world.guests.running[host] ?? {})
    .filter(({ type }) => type === 'qemu')
    .map((guest) => {
      const config = guestConfig(world, host, 'qemu', guest.vmid) ?? {};
      return { guest, config, bytes: guestUsage(world, guest, config).hostBytes };
    });
}

/** The VM that the out-of-memory killer picks: the largest. Undefined while there is enough memory. */
export function oomVictim(world: GuestsWorld, host: string): RunningGuest | undefined {
  const vms = residentVms(world, host);
  if (vms.reduce((sum, { bytes }) => sum + bytes, SYSTEM_BYTES) <= capacityBytes(world, host))
    return undefined;
  return vms.sort((a, b) => b.bytes - a.bytes)[0]?.guest;
}

export const oomLog: LogTable = {
  'guests.oom-killed': ({ data: { vmid, pid } }) => [
    { identifier: 'kernel', priority: PRIORITY.error, text: `Out of memory: Killed process ${pid} (kvm)` },
    {
      identifier: 'systemd',
      pid: 1,
      priority: PRIORITY.warning,
      text: `${vmid}.scope: Failed with result 'oom-kill'.`,
    },
  ],
};
