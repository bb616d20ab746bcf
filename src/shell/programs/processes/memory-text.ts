/** `/proc/meminfo`, limited to the values that `memory.ts` models. */
import type { World } from '#simulator/cluster.ts';
import { swapOf } from '../../block-devices/swap.ts';
import { memoryOf, swapUsage } from './memory.ts';

/** The share of the cache that holds block device buffers rather than files. */
const BUFFERS_SHARE = 1 / 16;

/** Returns the content of `/proc/meminfo` in the kernel's format, with values in KiB. */
export function meminfoText(world: World, host: string): string {
  const { total, free, available, cache, shared } = memoryOf(world, host);
  const swap = swapOf(world, host)?.bytes ?? 0;
  const buffers = Math.floor(cache * BUFFERS_SHARE);
  const rows = [
    ['MemTotal', total],
    ['MemFree', free],
    ['MemAvailable', available],
    ['Buffers', buffers],
    ['Cached', cache - buffers],
    ['SwapCached', 0],
    ['SwapTotal', swap],
    ['SwapFree', swapUsage(world, host).free],
    ['Shmem', shared],
  ] as const;
  const line = ([name, bytes]: (typeof rows)[number]) =>
    `${`${name}:`.padEnd(16)}${String(Math.floor(bytes / 1024)).padStart(8)} kB\n`;
  return rows.map(line).join('');
}
