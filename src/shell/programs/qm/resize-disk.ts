/** `qm disk resize`: grows a VM's disk. */

import { formatDiskEntry, parseDiskEntry } from '#simulator/guests/disks.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { formatSize, parseSize } from '#simulator/settings/values.ts';
import { resizeVolume } from '#simulator/storage/allocate.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireUnlocked } from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';
import { printVolumeResized } from '../pvesm/arguments.ts';
import { requireVm, writeVm } from './vm-helpers.ts';

function* resize(worker: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', disk: key = '', size = '', skiplock } = text;
  const { ctx, host } = worker;
  yield* holdLock(worker, configLock(VM, vmid));
  yield* waitForDelivery(ctx, host);
  const config = skiplock === '1' ? requireVm(worker, vmid) : requireUnlocked(worker, VM, vmid);
  const disk = parseDiskEntry(key, config[key] ?? fail(`disk '${key}' does not exist`));
  if (disk.isCdrom) fail("you can't resize a cdrom");
  const found = valueOrFail(findVolume(ctx.world, host, disk.volume));
  const { sizeBytes } = found;
  const asked = parseSize(size.replace('+', '')) ?? 0;
  const wanted = size.startsWith('+') ? sizeBytes + asked : asked;
  if (wanted < sizeBytes) fail('shrinking disks is not supported');
  if (wanted === sizeBytes) return 0;
  valueOrFail(resizeVolume(ctx, host, found, wanted));
  if (!isRunning(worker, vmid)) printVolumeResized(worker, disk.volume);
  const written = formatDiskEntry({ ...disk, options: { ...disk.options, size: formatSize(wanted) } });
  writeVm(ctx, host, vmid, { ...config, [key]: written });
  return 0;
}

export function resizeDisk(process: Process, parameters: Parameters): ProgramRun {
  const { vmid = '' } = parameters.text;
  return runAsTask(process, { tool: 'qm', type: 'resize', id: vmid }, (worker) => resize(worker, parameters));
}
