/** `qm disk import`: copies a disk image from a file into a new volume of a VM. */

import type { GuestConfig } from '#simulator/guests/config.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { withUnused } from '#simulator/guests/vm-changes.ts';
import { byteLength } from '#simulator/os/files/content.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { findGuestDisk } from '#simulator/storage/volumes.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { readFile } from '../../files.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireUnlocked } from '../guest/guest-helpers.ts';
import { requireStorage } from '../pvesm/arguments.ts';
import { copyToNewVolume } from './copy-disk.ts';
import { changeVm } from './set.ts';
import { writeVm } from './vm-helpers.ts';

const SECTOR = 512;

/** Writes an image to the start of a volume. Returns false if there is not enough space. */
function writeImage({ ctx, host }: Process, id: VolumeId, image: string): boolean {
  const found = findGuestDisk(ctx.world, host, id);
  return found.ok && found.value.plugin.write(ctx, host, found.value.volume, 0, image);
}

export function* importDisk(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', source = '', storage = '', 'target-disk': target } = text;
  const { ctx, host } = process;
  yield* waitForDelivery(ctx, host);
  requireUnlocked(process, VM, vmid);
  const image = readFile(process, source);
  if (!image.ok) return fail(`${source}: non-existent or non-regular file`);
  if (!requireStorage(process, storage).content.includes('images'))
    fail(`storage ${storage} does not support vm images`);
  process.out(`importing disk '${source}' to VM ${vmid} ...\n`);
  const sizeBytes = Math.ceil(byteLength(image.value) / SECTOR) * SECTOR;
  const volume = yield* copyToNewVolume(process, {
    vmid,
    storage,
    sizeBytes,
    fill: (copy) => writeImage(process, copy, image.value),
    bytesFor: () => sizeBytes,
  });
  let config: GuestConfig;
  try {
    yield* awaitLock(process, configLock(VM, vmid));
    config = requireUnlocked(process, VM, vmid);
  } catch (error) {
    freeVolume(ctx, host, volume);
    throw error;
  }
  if (target !== undefined) {
    changeVm(process, { vmid, settings: { [target]: volume }, gone: [], freesVolumes: false });
    process.out(`${target}: successfully imported disk '${requireUnlocked(process, VM, vmid)[target]}'\n`);
    return 0;
  }
  const unused = withUnused(config, volume);
  writeVm(ctx, host, vmid, unused.config);
  process.out(`${unused.key}: successfully imported disk '${volume}'\n`);
  return 0;
}
