/** `pct move-volume` and `fsck`, which act on a single container volume. */

import type { GuestConfig } from '#simulator/guests/config-text.ts';
import { archiveBytes, filesOfDisk, imageTreeOn } from '#simulator/guests/container-disk.ts';
import { formatDiskEntry, type GuestDisk, guestDisks } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { isInSnapshot } from '#simulator/guests/snapshots.ts';
import { withUnused } from '#simulator/guests/vm-changes.ts';
import { deviceKeys } from '#simulator/settings/guest-options.ts';
import { activateVolume } from '#simulator/storage/activate.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { SSH_BYTES_PER_SECOND } from '#simulator/storage/speeds.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { type CommandDeclaration, type Parameters, stringOption } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { fsckCleanText, fsckForcedText } from '../block/ext4-text.ts';
import { copyLimit, fractionalBwlimitOption } from '../guest/bandwidth.ts';
import {
  removeLockSetting,
  requireConfigFile,
  requireGuest,
  requireUnlocked,
  vmidArgument,
  writeGuest,
} from '../guest/guest-helpers.ts';
import { keepVolumesOpen } from '../guest/open-volumes.ts';
import { isRunning } from '../guest/start-stop.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { newContainerDisk } from './new-disk.ts';

/** `rsync` takes about this long for the files of a small system. */
const COPY_MS = 6000;

/** Time to copy a volume's files, given a bandwidth limit in bytes per second. */
export function copyMs({ ctx, host }: Process, volume: VolumeId, limit: number): number {
  const bytes = archiveBytes(filesOfDisk(ctx.world, host, volume));
  return Math.max(COPY_MS, Math.ceil((bytes / Math.min(limit, SSH_BYTES_PER_SECOND)) * 1000));
}

function diskNamed(config: GuestConfig, key: string): GuestDisk {
  const disk = guestDisks(config).find((one) => one.key === key);
  return disk ?? fail(`unable to parse volume '${key}'`);
}

/**
 * Copies a volume's files to a new volume on `storage` and returns its id.
 * @throws PveError if the source is missing or the new volume cannot be created
 */
function copyOf(worker: Process, vmid: string, volume: VolumeId, storage: string): VolumeId {
  const { ctx, host } = worker;
  const { sizeBytes } = valueOrFail(activateVolume(ctx.world, host, volume));
  return newContainerDisk(worker, { storage, vmid, sizeBytes }, filesOfDisk(ctx.world, host, volume));
}

function* move(
  worker: Process,
  vmid: string,
  key: string,
  storage: string,
  isDeleted: boolean,
  limit: number,
): ProgramRun {
  const { ctx, host } = worker;
  yield* waitForDelivery(ctx, host);
  const config = requireUnlocked(worker, CT, vmid);
  const { volume, options } = diskNamed(config, key);
  writeGuest(worker, CT, vmid, { ...config, lock: 'disk' });
  try {
    yield* keepVolumesOpen(worker, [volume], copyMs(worker, volume, limit));
    const copy = copyOf(worker, vmid, volume, storage);
    const moved = { ...config, [key]: formatDiskEntry({ volume: copy, options }) };
    const isGone = isDeleted && freeVolume(ctx, host, volume).ok;
    writeGuest(worker, CT, vmid, isGone ? moved : withUnused(moved, volume).config);
    return 0;
  } finally {
    removeLockSetting(worker, CT, vmid, 'disk');
  }
}

function* moveVolume(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', volume: key = '', storage = '', delete: isDeleted } = text;
  if (text['target-vmid'] !== undefined) fail('pct move-volume to another container: not simulated yet');
  if (storage === '') {
    failParameter('storage', "both 'storage' and 'target-vmid' missing, either needs to be set");
  }
  yield* awaitLock(process, configLock(CT, vmid));
  const { volume } = diskNamed(requireUnlocked(process, CT, vmid), key);
  if (isRunning(process, vmid)) fail('cannot move volumes of a running container');
  if (key.startsWith('unused')) {
    fail(`cannot move volume '${key}', only configured volumes can be moved to another storage`);
  }
  if (isDeleted === '1' && isInSnapshot(requireConfigFile(process, CT, vmid), volume)) {
    fail("you can't move a volume with snapshots and delete the source");
  }
  return yield* runAsTask(process, { tool: CT.tool, type: 'move_volume', id: vmid }, (worker) =>
    move(
      worker,
      vmid,
      key,
      storage,
      isDeleted === '1',
      copyLimit(worker, 'move', [storageOf(volume), storage], text.bwlimit),
    ),
  );
}

/** `pct fsck`. Only images can be checked; a ZFS dataset has no block device. */
function check(process: Process, { text: { vmid = '', device = 'rootfs', force } }: Parameters): number {
  const { ctx, host, out } = process;
  const config = requireGuest(process, CT, vmid);
  if (config[device] === undefined) fail(`cannot run command on non-existing mount point ${device}`);
  if (isRunning(process, vmid)) fail('cannot run fsck when container is running');
  const { volume } = diskNamed(config, device);
  if (volume.startsWith('/')) fail(`path '${volume}' does not point to a block device`);
  const found = valueOrFail(activateVolume(ctx.world, host, volume));
  const { device: mapped, sizeBytes, format } = found;
  const path = mapped ?? found.path;
  const image = imageTreeOn(ctx.world, host, volume);
  if (!image) return fail(`unable to run fsck for '${volume}' (format == ${format})`);
  const files = Object.values(image.files);
  out(force === '1' ? fsckForcedText(path, sizeBytes, files) : fsckCleanText(path, sizeBytes, files));
  return 0;
}

const DISKS = deviceKeys('lxc', 'disk');
const VOLUMES = [...DISKS, ...deviceKeys('lxc', 'unused')];

export const volumeCommands: readonly CommandDeclaration[] = [
  {
    words: ['move-volume'],
    implementedBy: 'PVE::API2::LXC',
    arguments: [
      vmidArgument(CT),
      {
        ...stringOption('volume', 'Volume to move: rootfs or a mount point such as mp0.'),
        choices: VOLUMES,
        candidates: () => ['rootfs'],
      },
      { ...storageArgument, description: 'Storage to move the volume to.', isOptional: true },
      { ...vmidArgument(CT), name: 'target-vmid', description: 'Not simulated yet.', isOptional: true },
      { ...stringOption('target-volume', 'Not simulated yet.'), choices: VOLUMES, isOptional: true },
    ],
    options: [
      fractionalBwlimitOption,
      {
        name: 'delete',
        type: 'boolean',
        description: 'Delete the original volume after copying it. By default, it is kept as an unused disk.',
      },
      unsimulatedOption('digest'),
      unsimulatedOption('target-digest'),
    ],
    description: 'Move a volume of a container to another storage.',
    run: (process, parameters) => catchPveError(process, () => moveVolume(process, parameters)),
  },
  {
    words: ['fsck'],
    implementedBy: 'PVE::CLI::pct',
    arguments: [vmidArgument(CT)],
    options: [
      {
        ...stringOption('device', 'Volume to check: rootfs (the default) or a mount point such as mp0.'),
        choices: DISKS,
      },
      { name: 'force', type: 'boolean', description: 'Check the file system even if it is marked as clean.' },
    ],
    description: 'Check the file system of a stopped container.',
    run: (process, parameters) => catchPveError(process, () => syncProgram(() => check(process, parameters))),
  },
];
