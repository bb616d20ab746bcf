/** Raw writes to disks, partitions and volumes. */

import { findDisk } from '../../simulator/hardware/disks.ts';
import type { Disk } from '../../simulator/hardware/types.ts';
import { type BlockDevice, blockDevice, emitOverwritten } from '../../simulator/os/disks/block-devices.ts';
import { byteLength, sliceContent } from '../../simulator/os/files/content.ts';
import type { PartialWrite } from '../../simulator/zfs/dataset/partial-write.ts';
import { volumeAt, writeVolume } from '../../simulator/zfs/dataset/volume-device.ts';
import type { ShellContext } from '../types.ts';
import { rereadUnlessBusy } from './busy.ts';
import { failsRequest } from './errors.ts';

/** Writes as much as fits at a byte offset. */
export type ByteTarget = (at: number, part: string) => PartialWrite;

/** Truncates a write at the end of the device and reports ENOSPC. */
function beforeEnd(sizeBytes: number, at: number, part: string, write: ByteTarget): PartialWrite {
  const remaining = sizeBytes - at;
  if (byteLength(part) <= remaining) return write(at, part);
  const written = remaining > 0 ? write(at, sliceContent(part, 0, remaining)) : { bytes: 0 };
  return { errno: 'ENOSPC', ...written };
}

function diskOf(ctx: ShellContext, host: string, { disk }: BlockDevice): Disk | undefined {
  return disk === undefined ? undefined : findDisk(ctx.world, host, disk);
}

/** Returns a writer for the device at `path`; undefined if there is none. */
export function deviceTarget(ctx: ShellContext, host: string, path: string): ByteTarget | undefined {
  if (!path.startsWith('/dev/')) return undefined;
  if (volumeAt(ctx.world, host, path)) {
    return (at, part) => {
      const volume = volumeAt(ctx.world, host, path);
      if (!volume) return { bytes: 0, errno: 'ENOENT' };
      const write: ByteTarget = (from, fitting) => writeVolume(ctx, host, volume, from, fitting);
      return beforeEnd(volume.sizeBytes, at, part, write);
    };
  }
  const device = blockDevice(ctx.world, host, path);
  if (!device) return undefined;
  const write: ByteTarget = (at, part) => {
    if (failsRequest(ctx, host, device, 'write', at)) return { bytes: 0, errno: 'EIO' };
    const disk = diskOf(ctx, host, device);
    const table = disk?.table;
    if (disk?.isOsd) disk.isOsdOverwritten = true;
    emitOverwritten(ctx, host, device, at, at + byteLength(part));
    // udev rereads the partition table when the writer closes the disk.
    if (device.disk && table !== diskOf(ctx, host, device)?.table) rereadUnlessBusy(ctx, host, device.disk);
    return { bytes: byteLength(part) };
  };
  return (at, part) => beforeEnd(device.sizeBytes, at, part, write);
}
