/** `pct resize`: grows a container's disk and its file system. */

import { imageTreeOn } from '#simulator/guests/container-disk.ts';
import { formatDiskEntry, guestDisks } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { deviceKeys } from '#simulator/settings/guest-options.ts';
import { formatSize, parseSize } from '#simulator/settings/values.ts';
import { activateVolume } from '#simulator/storage/activate.ts';
import { resizeVolume } from '#simulator/storage/allocate.ts';
import type { Volume } from '#simulator/storage/types.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { mountedImage } from '../../loop-devices.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { fsckForcedText, grownFileSystemText } from '../block/ext4-text.ts';
import {
  digestOption,
  requireUnchanged,
  requireUnlocked,
  vmidArgument,
  writeGuest,
} from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';
import { printVolumeResized } from '../pvesm/arguments.ts';

/**
 * Prints the output of an online or offline file system resize. The simulated file system already fills the grown
 * image.
 */
function growFileSystem(
  worker: Process,
  vmid: string,
  { id, sizeBytes, ...volume }: Volume,
  bytes: number,
): void {
  const path = volume.device ?? volume.path;
  const { ctx, host, out } = worker;
  printVolumeResized(worker, id);
  const tree = imageTreeOn(ctx.world, host, id);
  if (!tree) return;
  const sizes = { before: sizeBytes, after: bytes };
  if (isRunning(worker, vmid)) {
    const device = mountedImage(ctx.world, host, path)?.device ?? path;
    out(grownFileSystemText(device, sizes, '/tmp'));
  } else {
    out(fsckForcedText(path, sizeBytes, Object.values(tree.files)) + grownFileSystemText(path, sizes));
  }
}

/**
 * Computes the new size from `12G` or `+4G`.
 * @throws PveError if it is invalid or not larger than the current size
 */
function newSize(text: string, bytes: number): number {
  const asked = parseSize(text.replace(/^\+/, '')) ?? fail('invalid size string');
  const next = text.startsWith('+') ? bytes + asked : asked;
  if (next < bytes) fail('unable to shrink disk size');
  return next === bytes ? fail('disk is already at specified size') : next;
}

function resize(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', disk: key = '', size = '', digest } = text;
  const { ctx, host } = process;
  const config = requireUnlocked(process, CT, vmid);
  requireUnchanged(process, CT, vmid, digest);
  const disk = guestDisks(config).find((one) => one.key === key);
  const { volume, options } = disk ?? fail(`unable to parse volume '${key}'`);
  const found = valueOrFail(activateVolume(ctx.world, host, volume));
  const bytes = newSize(size, found.sizeBytes);
  return runAsTask(process, { tool: CT.tool, type: 'resize', id: vmid }, function* (worker) {
    yield* holdLock(worker, configLock(CT, vmid));
    yield* waitForDelivery(ctx, host);
    const now = requireUnlocked(worker, CT, vmid);
    const grown = { ...options, size: formatSize(valueOrFail(resizeVolume(ctx, host, found, bytes))) };
    growFileSystem(worker, vmid, found, bytes);
    writeGuest(worker, CT, vmid, { ...now, [key]: formatDiskEntry({ volume, options: grown }) });
    return 0;
  });
}

export const resizeCommand: CommandDeclaration = {
  words: ['resize'],
  implementedBy: 'PVE::API2::LXC',
  arguments: [
    vmidArgument(CT),
    {
      name: 'disk',
      type: 'string',
      choices: deviceKeys('lxc', 'disk'),
      candidates: () => ['rootfs'],
      description: 'Disk to enlarge: rootfs or a mount point such as mp0.',
    },
    {
      name: 'size',
      type: 'string',
      pattern: /^\+?\d+(?:\.\d+)?[KMGT]?$/,
      description: 'New size, such as 12G, or the amount to add, such as +4G.',
    },
  ],
  options: [digestOption],
  description: 'Enlarge a disk of a container.',
  run: (process, parameters) => catchPveError(process, () => resize(process, parameters)),
};
