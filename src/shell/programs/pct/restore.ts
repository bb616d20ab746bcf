/** `pct restore`: restores a container from a backup. */

import type { SavedVolume } from '#simulator/guests/backup.ts';
import { archiveBytes } from '#simulator/guests/container-disk.ts';
import { formatDiskEntry, guestDisks, parseDiskEntry } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { formatSize } from '#simulator/settings/values.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { fail, failParameter, PveError } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { ignoredOption, unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  type Archive,
  archivesOf,
  checkOverwrite,
  openArchive,
  restoredSettings,
} from '../backup/archive.ts';
import { copyLimit, fractionalBwlimitOption } from '../guest/bandwidth.ts';
import {
  awaitVmid,
  removeGuestConfig,
  requireConfigFile,
  requireGuest,
  requireQuorum,
  requireUnlocked,
  requireUnprotected,
  vmidArgument,
  writeConfigFile,
  writeGuest,
} from '../guest/guest-helpers.ts';
import { keepVolumesOpen } from '../guest/open-volumes.ts';
import { createInPool, poolOption } from '../guest/pool.ts';
import { isRunning, startLocalGuest } from '../guest/start-stop.ts';
import { requireStorage, storageArgument } from '../pvesm/arguments.ts';
import { freeAllocatedVolumes } from './mounts.ts';
import { newContainerDisk } from './new-disk.ts';
import { containerOptions, normaliseSettings } from './settings.ts';

const MIB = 2 ** 20;
/** Extraction speed of an archive, in bytes per second. */
const RATE = 200 * MIB;

/**
 * Recreates a volume with its backed-up files.
 * @throws PveError
 */
function restoreVolume(
  worker: Process,
  vmid: string,
  storage: string,
  { sizeBytes, files }: SavedVolume,
): VolumeId {
  return newContainerDisk(worker, { storage, vmid, sizeBytes }, files);
}

/**
 * The volumes of the container being overwritten, including those of its snapshots.
 * @throws PveError if it is running
 */
function oldVolumes(worker: Process, vmid: string): ReadonlySet<VolumeId> {
  if (isRunning(worker, vmid)) fail("can't overwrite running container");
  requireUnlocked(worker, CT, vmid);
  const { config, snapshots } = requireConfigFile(worker, CT, vmid);
  const disks = [config, ...Object.values(snapshots)].flatMap(guestDisks);
  return new Set(disks.flatMap(({ volume }) => (volume.includes(':') ? [volume] : [])));
}

/** Cleans up an incomplete restore. This also removes the container that was being overwritten. */
function abandon(worker: Process, vmid: string, made: readonly VolumeId[], old: ReadonlySet<VolumeId>): void {
  if (worker.ctx.world.os[worker.host]?.boot !== 'up') return;
  freeAllocatedVolumes(worker, [...made, ...old]);
  if (isWritable(worker.ctx.world, worker.host)) removeGuestConfig(worker, CT, vmid);
}

function* restoreContents(
  worker: Process,
  { path, backup }: Archive,
  { text }: Parameters,
  old: ReadonlySet<VolumeId>,
): ProgramRun {
  const {
    vmid = '',
    ostemplate: name = '',
    storage = 'local',
    unique,
    force: _,
    start: __,
    pool: ___,
    'ignore-unpack-errors': _ignored,
    bwlimit,
    ...given
  } = text;
  const { out } = worker;
  const made: VolumeId[] = [];
  const disks: Record<string, string> = {};
  let isDone = false;
  try {
    for (const disk of backup.volumes) {
      const volume = restoreVolume(worker, vmid, storage, disk);
      made.push(volume);
      const options = { ...disk.options, size: formatSize(disk.sizeBytes) };
      disks[disk.key] = formatDiskEntry({ volume, options });
    }
    for (const volume of old) freeVolume(worker.ctx, worker.host, volume);
    out(`restoring '${name}' now..\nextracting archive '${path}'\n`);
    const bytes = backup.volumes.reduce((sum, { files }) => sum + archiveBytes(files), 0);
    const rate = Math.min(RATE, copyLimit(worker, 'restore', [storage], bwlimit));
    yield* keepVolumesOpen(worker, made, Math.ceil((bytes / rate) * 1000));
    out(`Total bytes read: ${bytes} (${Math.ceil(bytes / MIB)}MiB, ${Math.ceil(rate / MIB)}MiB/s)\n`);
    isDone = true;
  } finally {
    if (!isDone) abandon(worker, vmid, made, old);
  }
  out('merging backed-up and given configuration..\n');
  // Drop mount points whose volumes were not in the backup.
  const settings = Object.entries(restoredSettings(worker, backup, unique === '1')).filter(
    ([key, value]) => !/^mp\d+$/.test(key) || parseDiskEntry(key, value).volume.startsWith('/'),
  );
  const config = { ...Object.fromEntries(settings), ...normaliseSettings(worker, given), ...disks };
  writeConfigFile(worker, CT, vmid, { config, snapshots: {} });
  return 0;
}

function* restore(process: Process, parameters: Parameters): ProgramRun {
  const { vmid = '', ostemplate: name = '', storage = 'local', force, start } = parameters.text;
  yield* waitForDelivery(process.ctx, process.host);
  requireQuorum(process);
  const archive = openArchive(process, CT, name);
  yield* awaitVmid(process, CT, vmid, 'restore');
  const isOverwrite = checkOverwrite(process, CT, vmid, force === '1');
  if (isOverwrite && isRunning(process, vmid)) fail("can't overwrite running container");
  if (isOverwrite) requireUnprotected(requireGuest(process, CT, vmid), `unable to restore CT ${vmid}`);
  if (!requireStorage(process, storage).content.includes('rootdir'))
    failParameter('storage', `storage '${storage}' does not support container directories`);
  return yield* runAsTask(process, { tool: CT.tool, type: 'vzrestore', id: vmid }, function* (worker) {
    try {
      yield* holdLock(worker, configLock(CT, vmid));
      const old = isOverwrite ? oldVolumes(worker, vmid) : new Set<VolumeId>();
      writeGuest(worker, CT, vmid, {
        ...(isOverwrite ? requireGuest(worker, CT, vmid) : {}),
        lock: 'create',
      });
      worker.out(`recovering backed-up configuration from '${name}'\n`);
      yield* restoreContents(worker, archive, parameters, old);
    } catch (error) {
      if (!(error instanceof PveError)) throw error;
      return fail(`unable to restore CT ${vmid} - ${error.message}`);
    }
    return start === '1' ? yield* startLocalGuest(worker, CT, vmid) : 0;
  });
}

const UNSIMULATED_OPTIONS = ['ha-managed', 'password', 'rootfs', 'ssh-public-keys'];

export const restoreCommand: CommandDeclaration = {
  words: ['restore'],
  implementedBy: 'PVE::API2::LXC',
  arguments: [
    { ...vmidArgument(CT), candidates: () => [], description: 'ID to give the restored container.' },
    {
      name: 'ostemplate',
      type: 'string',
      candidates: (process) => archivesOf(process, CT),
      description: 'Backup file to restore, as a path or as a volume ID such as local:backup/FILE.',
    },
  ],
  options: containerOptions('create', [
    { ...unsimulatedOption('mp[n]'), highestNumber: 255 },
    ...UNSIMULATED_OPTIONS.map((name) => unsimulatedOption(name)),
    fractionalBwlimitOption,
    ignoredOption('ignore-unpack-errors', 'Continue after errors while extracting the archive.'),
    { name: 'force', type: 'boolean', description: 'Overwrite an existing container that has the same ID.' },
    poolOption,
    { name: 'start', type: 'boolean', description: 'Start the container after restoring it.' },
    { ...storageArgument, description: 'Storage for the restored volumes. Default: local.' },
    { name: 'unique', type: 'boolean', description: 'Give the network devices new random MAC addresses.' },
  ]),
  description: 'Restore a container from a backup.',
  run: createInPool('vmid', restore),
};
