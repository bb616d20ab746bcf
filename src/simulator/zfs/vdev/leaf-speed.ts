/** Throughput of a leaf vdev's device. */
import { blockDevice, bytesPerSecond } from '../../os/disks/block-devices.ts';
import type { ZfsWorld } from '../types.ts';
import type { LeafVdev } from './types.ts';

/** Returns bytes per second. A missing device is treated as an SSD. */
export function leafSpeed(world: ZfsWorld, host: string, { path }: LeafVdev): number {
  return bytesPerSecond(blockDevice(world, host, path) ?? { isRotational: false });
}
