/** Raw reads from disks, partitions and volumes. */

import { textSeed } from '#simulator/kernel/random.ts';
import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { piecesOf, randomContent } from '#simulator/os/files/content.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import type { FileResult } from '#simulator/os/types.ts';
import { readVolume, volumeAt } from '#simulator/zfs/dataset/volume-device.ts';
import { catchUpWorkloads } from '#simulator/zfs/guest-workload.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Process, ShellContext } from '../types.ts';
import { injectIoError } from './errors.ts';

/** Reads bytes [from, to). Returns fewer at the end of the device. */
export type ByteSource = (from: number, to: number) => FileResult<string>;

/** Seeds from here on mark bytes that were read from a disk. All others have 32 bits. */
const DISK_SEEDS = 2 ** 32;

/** Whether data was read from a disk. It lacks the disk's partition table and file systems, so it cannot be restored. */
export function isFromDisk(data: string): boolean {
  return piecesOf(data).some((piece) => piece.kind === 'random' && piece.seed >= DISK_SEEDS);
}

/** Refuses to copy a pool's file vdev: its labels and data are not part of the file's content. */
export function rejectVdevCopy({ ctx, host, cwd }: Process, path: string): void {
  const device = blockDevice(ctx.world, host, normalise(path, cwd));
  if (device?.kind === 'file' && ctx.world.zfs[host]?.labels[device.medium]) throw new NotSimulated(path);
}

/** Creates a source of a fixed size that never fails. */
export function sizedSource(sizeBytes: number, read: (from: number, to: number) => string): ByteSource {
  return (from, to) => ({ ok: true, value: from >= sizeBytes ? '' : read(from, Math.min(to, sizeBytes)) });
}

/**
 * Returns a reader for the device at `path`; undefined if there is none. Disks yield repeatable pseudo-random bytes,
 * because their content is not stored.
 */
export function deviceSource(ctx: ShellContext, host: string, path: string): ByteSource | undefined {
  if (!path.startsWith('/dev/')) return undefined;
  catchUpWorkloads(ctx, host);
  const volume = volumeAt(ctx.world, host, path);
  if (volume) {
    const end = volume.sizeBytes;
    return (from, to) => readVolume(ctx, host, volume, Math.min(from, end), Math.min(to, end));
  }
  const device = blockDevice(ctx.world, host, path);
  if (!device) return undefined;
  const seed = DISK_SEEDS + (textSeed(`${device.medium}@${device.startBytes}`) >>> 0);
  const read = sizedSource(device.sizeBytes, (from, to) => randomContent(seed, from, to - from));
  return (from, to) =>
    from < device.sizeBytes && injectIoError(ctx, host, device, 'read', from)
      ? { ok: false, errno: 'EIO' }
      : read(from, to);
}
