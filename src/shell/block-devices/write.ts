/** Raw writes to disks, partitions and volumes. */

import { findDisk } from '#simulator/hardware/disks.ts';
import type { Disk } from '#simulator/hardware/types.ts';
import { type BlockDevice, blockDevice, emitOverwritten } from '#simulator/os/disks/block-devices.ts';
import { byteLength, sliceContent } from '#simulator/os/files/content.ts';
import type { PartialWrite } from '#simulator/zfs/dataset/partial-write.ts';
import { volumeAt, writeVolume } from '#simulator/zfs/dataset/volume-device.ts';
import { catchUpWorkloads } from '#simulator/zfs/guest-workload.ts';
import type { ShellContext } from '../types.ts';
import { rereadUnlessBusy } from './busy.ts';
import { injectIoError } from './errors.ts';
import { isFromDisk } from './read.ts';

/** Writes as much as fits at a byte offset. */
export type ByteTarget = (at: number, data: string) => PartialWrite;

/** Refuses a disk's data. Truncates a write at the end of the device and reports ENOSPC. */
function writeWithinBounds(sizeBytes: number, at: number, data: string, write: ByteTarget): PartialWrite {
  if (isFromDisk(data)) return { bytes: 0, errno: 'ENOTSIM' };
  const remaining = sizeBytes - at;
  if (byteLength(data) <= remaining) return write(at, data);
  const written = remaining > 0 ? write(at, sliceContent(data, 0, remaining)) : { bytes: 0 };
  return { errno: 'ENOSPC', ...written };
}

function diskOf(ctx: ShellContext, host: string, { disk }: BlockDevice): Disk | undefined {
  return disk === undefined ? undefined : findDisk(ctx.world, host, disk);
}

/** Returns a writer for the device at `path`; undefined if there is none. */
export function deviceTarget(ctx: ShellContext, host: string, path: string): ByteTarget | undefined {
  if (!path.startsWith('/dev/')) return undefined;
  if (volumeAt(ctx.world, host, path)) {
    return (at, data) => {
      catchUpWorkloads(ctx, host);
      const volume = volumeAt(ctx.world, host, path);
      if (!volume) return { bytes: 0, errno: 'ENOENT' };
      const write: ByteTarget = (from, fitting) => writeVolume(ctx, host, volume, from, fitting);
      return writeWithinBounds(volume.sizeBytes, at, data, write);
    };
  }
  const device = blockDevice(ctx.world, host, path);
  if (!device) return undefined;
  const write: ByteTarget = (at, data) => {
    if (injectIoError(ctx, host, device, 'write', at)) return { bytes: 0, errno: 'EIO' };
    const disk = diskOf(ctx, host, device);
    const table = disk?.table;
    if (disk?.isOsd) disk.isOsdOverwritten = true;
    emitOverwritten(ctx, host, device, at, at + byteLength(data));
    // udev rereads the partition table when the writer closes the disk.
    if (device.disk && table !== diskOf(ctx, host, device)?.table) rereadUnlessBusy(ctx, host, device.disk);
    return { bytes: byteLength(data) };
  };
  return (at, data) => writeWithinBounds(device.sizeBytes, at, data, write);
}
