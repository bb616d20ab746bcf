/** Resolves a command-line operand to a disk. */
import { findDisk } from '../../../simulator/hardware/disks.ts';
import type { Disk } from '../../../simulator/hardware/types.ts';
import { blockDevice } from '../../../simulator/os/disks/block-devices.ts';
import { normalise } from '../../../simulator/os/files/paths.ts';
import type { Process } from '../../types.ts';

/** The whole disk at this path or symlink; undefined for other paths and for pulled disks. */
export function diskNamed({ ctx, host, cwd }: Process, path: string): Disk | undefined {
  const device = blockDevice(ctx.world, host, normalise(path, cwd));
  return device?.kind === 'disk' && device.disk ? findDisk(ctx.world, host, device.disk) : undefined;
}
