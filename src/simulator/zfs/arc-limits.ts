/** Minimum and maximum size of the read cache (ARC), as in `arc_init()` and `arc_tuning_update()` of OpenZFS. */
import { usableMemoryBytes } from '../hardware/memory.ts';
import { type ZfsContext, zfsOf } from './pool-state.ts';
import type { ArcLimits, OpenZfsVersion, ZfsHost, ZfsWorld } from './types.ts';

const GIB = 2 ** 30;
/** The smallest accepted values of `zfs_arc_min` and `zfs_arc_max`, in bytes. Smaller ones are ignored. */
const LOWER_BOUNDS = { min: 32 * 2 ** 20, max: 64 * 2 ** 20 } as const;
/** Versions whose default maximum is nearly all memory. Earlier ones use half. */
const NEARLY_ALL_SINCE: readonly OpenZfsVersion[] = ['2.3', '2.4'];

/** Bytes of memory that the ARC leaves free for the system (`arc_set_sys_free()`). */
export function reservedBytes(memoryBytes: number): number {
  const lowMark = Math.floor(Math.sqrt(Math.floor(memoryBytes / 1024) * 16)) * 1024;
  return 7.5 * Math.min(Math.max(lowMark, 128 * 1024), 256 * 2 ** 20) + Math.floor(memoryBytes / 32);
}

/** The host's usable memory, in bytes. */
export function hostMemory(world: ZfsWorld, host: string): number {
  const machine = world.hardware.hosts[host];
  return machine ? usableMemoryBytes(machine) : 0;
}

/** The limits when no module parameter is set. */
function standardLimits(version: OpenZfsVersion, memoryBytes: number): ArcLimits {
  const minBytes = Math.max(Math.floor(memoryBytes / 32), LOWER_BOUNDS.min);
  const isGreedy = NEARLY_ALL_SINCE.includes(version);
  const share = isGreedy ? Math.max((memoryBytes * 5) / 8, memoryBytes - GIB) : memoryBytes / 2;
  return { minBytes, maxBytes: Math.max(Math.floor(share), minBytes) };
}

/** Limits of the read cache of this host, in bytes. */
export function arcLimits(world: ZfsWorld, host: string): ArcLimits {
  const zfs = zfsOf(world, host);
  return zfs?.arcLimits ?? standardLimits(zfs?.version ?? '2.4', hostMemory(world, host));
}

/** Applies `zfs_arc_min` and `zfs_arc_max`. An invalid or cleared parameter leaves the current limit in place. */
export function retuneArc(ctx: ZfsContext, host: string): void {
  const { world } = ctx;
  const zfs = zfsOf(world, host);
  if (!zfs) return;
  const { zfs_arc_min: min = 0, zfs_arc_max: max = 0 } = zfs.parameters;
  const before = arcLimits(world, host);
  const minBytes = min >= LOWER_BOUNDS.min && min <= before.maxBytes ? min : before.minBytes;
  const isMaxUsable = max >= LOWER_BOUNDS.max && max < hostMemory(world, host) && max > minBytes;
  const maxBytes = isMaxUsable ? max : before.maxBytes;
  zfs.arcLimits = { minBytes, maxBytes };
  const ignored = (parameter: string, usedBytes: number) =>
    ctx.emit('zfs.limit-ignored', { parameter, usedBytes }, host);
  if (min > 0 && min !== minBytes) ignored('zfs_arc_min', minBytes);
  if (max > 0 && max !== maxBytes) ignored('zfs_arc_max', maxBytes);
}

/** Sets the limits when the module loads. At that point a configured maximum also lowers a conflicting minimum. */
export function initArcLimits(ctx: ZfsContext, host: string, zfs: ZfsHost): void {
  const { zfs_arc_max: max = 0 } = zfs.parameters;
  const memoryBytes = hostMemory(ctx.world, host);
  const { minBytes, maxBytes } = standardLimits(zfs.version, memoryBytes);
  const isMaxUsable = max >= LOWER_BOUNDS.max && max < memoryBytes;
  const lowered = isMaxUsable && minBytes >= max ? Math.max(Math.floor(max / 2), LOWER_BOUNDS.min) : minBytes;
  zfs.arcLimits = { minBytes: lowered, maxBytes: isMaxUsable ? max : maxBytes };
  retuneArc(ctx, host);
}
