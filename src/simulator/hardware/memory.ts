import type { Host } from './types.ts';

/** The share of the installed memory that the kernel reserves for itself. */
const KERNEL_SHARE = 1 / 48;

/** The memory available for allocation (`MemTotal`), in bytes. */
export function usableMemoryBytes({ memoryBytes }: Pick<Host, 'memoryBytes'>): number {
  return Math.floor(memoryBytes * (1 - KERNEL_SHARE));
}
