/**
 * Estimates a host's memory use by services, guests and the ZFS read cache (ARC). As in `unit-usage.ts`, the figures
 * come from a model.
 */
import type { World } from '#simulator/cluster.ts';
import { guestConfig } from '#simulator/guests/config.ts';
import { guestUsage } from '#simulator/guests/usage.ts';
import { type ArcView, arcView } from '#simulator/zfs/arc.ts';
import { hostMemory } from '#simulator/zfs/arc-limits.ts';
import { zfsOf } from '#simulator/zfs/pool-state.ts';
import { swapOf } from '../../block-devices/swap.ts';
import { unitUsage } from '../systemd/unit-usage.ts';

const MIB = 2 ** 20;
const KERNEL_USED_BYTES = 310 * MIB;
/** Size of the page cache. */
const CACHE_BYTES = 720 * MIB;
const SHARED_BYTES = 46 * MIB;

export interface MemoryView {
  readonly total: number;
  readonly used: number;
  readonly free: number;
  readonly shared: number;
  readonly cache: number;
  readonly available: number;
}

/** Memory used by the kernel, services and guests, in bytes. */
function heldBytes(world: World, host: string): number {
  const units = Object.values(world.os[host]?.units ?? {}).filter((unit) => unit.pid !== undefined);
  const held = units.reduce((sum, unit) => sum + unitUsage(world, host, unit).memoryBytes, 0);
  const guests = Object.values(world.guests.running[host] ?? {}).map((guest) => {
    const config = guestConfig(world, host, guest.type, guest.vmid) ?? {};
    return guestUsage(world, guest, config).hostBytes;
  });
  return KERNEL_USED_BYTES + guests.reduce((sum, bytes) => sum + bytes, held);
}

/** The read cache of ZFS on this host; undefined where there is no ZFS. */
export function arcOf(world: World, host: string): ArcView | undefined {
  return zfsOf(world, host) ? arcView(world, host, heldBytes(world, host)) : undefined;
}

/** A host's memory in bytes, in the categories of `free`. The kernel counts the ARC as used. */
export function memoryOf(world: World, host: string): MemoryView {
  const total = hostMemory(world, host);
  const held = heldBytes(world, host);
  const wanted = held + (zfsOf(world, host) ? arcView(world, host, held).sizeBytes : 0);
  const used = Math.min(total, wanted);
  const cache = Math.min(CACHE_BYTES, total - used);
  return { total, used, free: total - used - cache, shared: SHARED_BYTES, cache, available: total - used };
}

/** Swap space of a host in bytes: it holds what does not fit into RAM. */
export function swapUsage(world: World, host: string): Pick<MemoryView, 'total' | 'used' | 'free'> {
  const total = swapOf(world, host)?.bytes ?? 0;
  const used = Math.min(total, Math.max(0, heldBytes(world, host) - hostMemory(world, host)));
  return { total, used, free: total - used };
}
