/** `qm disk move`: copies a VM's disk to another storage and switches the VM to the copy. */

import { formatDiskEntry, type GuestDisk, parseDiskEntry } from '#simulator/guests/disks.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { isInSnapshot } from '#simulator/guests/snapshots.ts';
import { withUnused } from '#simulator/guests/vm-changes.ts';
import { beginWriting, endWriting } from '#simulator/guests/written-data.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { mirrorLagBytes, mirrorVolume } from '#simulator/storage/mirror-volume.ts';
import { openDisk } from '#simulator/storage/open-disk.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail, failParameter, prefixError } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { copyLimit } from '../guest/bandwidth.ts';
import { requireConfigFile, requireUnlocked } from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';
import { requireStorage } from '../pvesm/arguments.ts';
import { copyToNewVolume } from './copy-disk.ts';
import { writeVm } from './vm-helpers.ts';

interface Move {
  readonly vmid: string;
  readonly key: string;
  readonly storage: string;
  readonly bwlimit: string | undefined;
  readonly isSourceDeleted: boolean;
}

/**
 * Returns the disk to move.
 * @throws PveError if it cannot be moved to the target storage
 */
function requireMovableDisk(process: Process, { vmid, key, storage, isSourceDeleted }: Move): GuestDisk {
  const config = requireUnlocked(process, VM, vmid);
  const disk = parseDiskEntry(key, config[key] ?? fail(`disk '${key}' does not exist`));
  if (disk.isCdrom) fail("you can't move a cdrom");
  if (disk.volume.startsWith(`${storage}:`)) fail("you can't move to the same storage with same format");
  if (!requireStorage(process, storage).content.includes('images'))
    failParameter('storage', `storage '${storage}' does not support vm images`);
  if (isSourceDeleted && isInSnapshot(requireConfigFile(process, VM, vmid), disk.volume))
    fail("you can't move a disk with snapshots and delete the source");
  return disk;
}

/**
 * QEMU opens an EFI disk with the size of the firmware's variables, but ZFS rounds a new volume up to 1 MiB. Only
 * machine version 10.0, the default from Proxmox VE 9 on, can mirror the one to the other.
 */
function canMirrorEfiDisk(worker: Process, { vmid, storage }: Move): boolean {
  if (requireStorage(worker, storage).type !== 'zfspool') return true;
  const [, pinned = 10] = /-(\d+)\.\d/.exec(requireUnlocked(worker, VM, vmid).machine ?? '') ?? [];
  return isPveAtLeast(worker.ctx.world.os[worker.host], '9') && Number(pinned) >= 10;
}

/** Switches the VM to the copy. A running VM continues writing there. */
function switchDisk(
  worker: Process,
  { vmid, key, isSourceDeleted }: Move,
  disk: GuestDisk,
  copy: VolumeId,
): void {
  const { ctx, host } = worker;
  const config = { ...requireUnlocked(worker, VM, vmid), [key]: formatDiskEntry({ ...disk, volume: copy }) };
  const guest = runningGuest(ctx.world, host, vmid);
  if (guest?.phase === 'up') endWriting(ctx, host, guest);
  mirrorVolume(ctx, { host, volume: disk.volume, target: host, copy });
  const kept = withUnused(config, disk.volume);
  writeVm(ctx, host, vmid, isSourceDeleted ? config : kept.config);
  if (guest?.phase === 'up') beginWriting(ctx, host, guest);
  if (isSourceDeleted) freeVolume(ctx, host, disk.volume);
  if (!isPveAtLeast(ctx.world.os[host], '9.2')) return;
  worker.out(
    isSourceDeleted
      ? `removing source volume '${disk.volume}' after successful copy\n`
      : `adding source volume '${disk.volume}' as '${kept.key}' to config\n`,
  );
}

function* move(worker: Process, wanted: Move): ProgramRun {
  const { ctx, host } = worker;
  const { vmid, key, storage } = wanted;
  yield* holdLock(worker, configLock(VM, vmid));
  const disk = requireMovableDisk(worker, wanted);
  if (isPveAtLeast(ctx.world.os[host], '9.2'))
    worker.out(
      `copying volume '${disk.volume}' from current storage '${disk.volume.split(':')[0]}' to target storage '${storage}'\n`,
    );
  if (isInSnapshot(requireConfigFile(worker, VM, vmid), disk.volume))
    worker.err('moving disk with snapshots, snapshots will not be moved!\n');
  if (key === 'tpmstate0' && isRunning(worker, vmid))
    fail('storage migration failed: cannot move TPM state while VM is running');
  const source = openDisk(ctx.world, host, disk.volume);
  if (!source.ok) return fail(`storage migration failed: ${storageRefusalText(source.refusal)}`);
  worker.out(`create full clone of drive ${key} (${disk.volume})\n`);
  if (key === 'efidisk0' && isRunning(worker, vmid) && !canMirrorEfiDisk(worker, wanted))
    fail(
      'storage migration failed: block job (mirror) error: drive-efidisk0: Source and target image have different sizes (io-status: ok)',
    );
  const { sizeBytes } = source.value.volume;
  const mirrored = (copy: VolumeId) => ({ host, volume: disk.volume, target: host, copy });
  const copying = copyToNewVolume(worker, {
    vmid,
    storage,
    sizeBytes,
    source: disk.volume,
    limit: copyLimit(worker, 'move', [source.value.volume.storage, storage], wanted.bwlimit),
    fill: (volume) => mirrorVolume(ctx, mirrored(volume)),
    bytesFor: (volume) => mirrorLagBytes(ctx, mirrored(volume)),
    ...(isRunning(worker, vmid) ? { mirrored: disk } : {}),
  });
  switchDisk(worker, wanted, disk, yield* prefixError('storage migration failed', copying));
  return 0;
}

export function* moveDisk(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', disk: key = '', storage } = text;
  yield* waitForDelivery(process.ctx, process.host);
  if (storage === undefined)
    return failParameter('storage', "both 'storage' and 'target-vmid' missing, either needs to be set");
  const wanted = { vmid, key, storage, isSourceDeleted: text.delete === '1', bwlimit: text.bwlimit };
  requireMovableDisk(process, wanted);
  return yield* runAsTask(process, { tool: 'qm', type: 'qmmove', id: vmid }, (worker) =>
    move(worker, wanted),
  );
}
