/** Simulates I/O errors when a program reads from or writes to a failing disk directly. */
import { findDisk } from '#simulator/hardware/disks.ts';
import type { BlockDevice } from '#simulator/os/disks/block-devices.ts';
import type { ShellContext } from '../types.ts';

/**
 * Decides at random, using the disk's error rate, whether a request fails. If so, emits `os.io-error` for the kernel
 * log and returns true.
 */
export function injectIoError(
  ctx: ShellContext,
  host: string,
  device: BlockDevice,
  type: 'read' | 'write',
  offsetBytes: number,
): boolean {
  const disk = findDisk(ctx.world, host, device.disk ?? '');
  const percent = (type === 'read' ? disk?.readErrorPercent : disk?.writeErrorPercent) ?? 0;
  if (!disk || percent === 0 || ctx.randomInt('device.errors', 1, 100) > percent) return false;
  ctx.emit('os.io-error', { disk: disk.device, type, offsetBytes: device.startBytes + offsetBytes }, host);
  return true;
}
