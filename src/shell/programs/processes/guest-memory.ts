/** Memory and swap figures as seen inside a container or VM. */
import type { World } from '#simulator/cluster.ts';
import { guestConfig, guestMemoryBytes } from '#simulator/guests/config.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { guestUsage } from '#simulator/guests/usage.ts';
import type { ContainerView } from '../../types.ts';
import type { MemoryView } from './memory.ts';

const MIB = 2 ** 20;

/** A running guest's memory in bytes, in the categories of `free`. */
export function guestMemoryOf(world: World, host: string, { vmid }: ContainerView): MemoryView {
  const guest = runningGuest(world, host, vmid);
  const config = (guest && guestConfig(world, host, guest.type, vmid)) ?? {};
  const total = guestMemoryBytes(config);
  const used = guest ? guestUsage(world, guest, config).memoryBytes : 0;
  const cache = Math.floor((total - used) / 4);
  return { total, used, free: total - used - cache, shared: 0, cache, available: total - used };
}

/** A container's swap limit in bytes. Simulated VMs have no swap. */
export function guestSwapBytes(world: World, host: string, { vmid, isVm }: ContainerView): number {
  return isVm ? 0 : Number(guestConfig(world, host, 'lxc', vmid)?.swap ?? 512) * MIB;
}
