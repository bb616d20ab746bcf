/** Restores a VM from an archive (PVE::QemuServer, vma). */

import { dataBytes, type SavedVolume } from '#simulator/guests/backup.ts';
import { cloudInitDrive } from '#simulator/guests/cloud-init.ts';
import type { GuestConfig } from '#simulator/guests/config.ts';
import { formatGuestConfigFile } from '#simulator/guests/config-text.ts';
import { attachedDisks, formatDiskEntry } from '#simulator/guests/disks.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { withNewIds } from '#simulator/guests/new-vm.ts';
import { byteLength } from '#simulator/os/files/content.ts';
import { allocatePid } from '#simulator/os/units.ts';
import { asctimeText, wallTime } from '#simulator/os/wall-clock.ts';
import { guestStates, saveGuestStates } from '#simulator/replication/state.ts';
import { formatSize } from '#simulator/settings/values.ts';
import { allocateVolume, freeVolume } from '#simulator/storage/allocate.ts';
import { deleteVolumeSnapshot } from '#simulator/storage/snapshots.ts';
import { RESTORE_BYTES_PER_SECOND } from '#simulator/storage/speeds.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { findGuestDisk } from '#simulator/storage/volumes.ts';
import { statFile } from '../../files.ts';
import type { Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { copyLimit } from '../guest/bandwidth.ts';
import { percentThatFits } from '../guest/fill-volume.ts';
import { requireConfigFile, requireUnlocked, writeConfigFile, writeGuest } from '../guest/guest-helpers.ts';
import { withOpenVolumes } from '../guest/open-volumes.ts';
import { isRunning, startLocalGuest } from '../guest/start-stop.ts';
import { printVolumeCreated, requireStorage } from '../pvesm/arguments.ts';
import { rescan } from '../qm/rescan.ts';
import { type Archive, restoredSettings } from './archive.ts';

const SECOND_MS = 1000;
/** Bytes per second for skipping zeros. */
const ZERO_RATE = 4 * 2 ** 30;

/** Prints the archive header as `vma extract` does. */
function describe(worker: Process, { path, backup }: Archive): void {
  const { ctx, host, out } = worker;
  const os = ctx.world.os[host];
  const directory = `/var/tmp/vzdumptmp${os ? allocatePid(os) : 0}`;
  const isPacked = path.endsWith('.zst');
  const extract = `vma extract -v -r ${directory}.fifo ${isPacked ? '-' : path} ${directory}`;
  out(`restore vma archive: ${isPacked ? `zstd -q -d -c ${path} | ` : ''}${extract}\n`);
  const config = formatGuestConfigFile('qemu', { config: backup.config, snapshots: {} });
  out(`CFG: size: ${byteLength(config)} name: qemu-server.conf\n`);
  for (const [index, { key, sizeBytes }] of backup.volumes.entries())
    out(`DEV: dev_id=${index + 1} size: ${sizeBytes} devname: drive-${key}\n`);
  const written = statFile(worker, path);
  const atMs = written.ok ? written.value.modifiedAtMs : ctx.nowMs;
  out(`CTIME: ${asctimeText(wallTime(ctx.world, host, atMs))}\n`);
}

/**
 * Allocates the volume for a restored disk.
 * @throws PveError
 */
function makeVolume(worker: Process, vmid: string, disk: SavedVolume, storage: string | undefined): VolumeId {
  const { ctx, host, out } = worker;
  const on = storage ?? storageOf(disk.volume);
  const wanted = { storage: on, vmid, format: 'raw', sizeBytes: disk.sizeBytes } as const;
  const made = valueOrFail(allocateVolume(ctx, host, wanted));
  printVolumeCreated(worker, made);
  out(`new volume ID is '${made}'\n`);
  return made;
}

/**
 * Writes a disk's content.
 * @throws PveError if there is not enough space
 */
function fillVolume({ ctx, host }: Process, id: VolumeId, { content }: SavedVolume): void {
  const found = findGuestDisk(ctx.world, host, id);
  if (!found.ok || !found.value.plugin.write(ctx, host, found.value.volume, 0, content))
    fail('vma_reader_restore: write error - No space left on device');
}

/** Fills the volumes `made`, and prints progress for each percent. */
function* extract(
  worker: Process,
  { backup }: Archive,
  made: readonly VolumeId[],
  limit: number,
): Generator<Wait, void, Resume> {
  const { out } = worker;
  const total = backup.volumes.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const data = backup.volumes.reduce((sum, { content }) => sum + dataBytes(content), 0);
  const lastsMs = (data / Math.min(RESTORE_BYTES_PER_SECOND, limit) + (total - data) / ZERO_RATE) * SECOND_MS;
  const fillAt = Math.min(...made.map((id) => percentThatFits(worker, storageOf(id), data)));
  for (let percent = 1; percent <= 100; percent++) {
    yield { for: 'time', ms: Math.ceil(lastsMs / 100) };
    if (percent === fillAt)
      for (const [index, disk] of backup.volumes.entries()) fillVolume(worker, made[index] ?? '', disk);
    const read = Math.floor((total * percent) / 100);
    const seconds = Math.floor((lastsMs * percent) / 100 / SECOND_MS);
    out(`progress ${percent}% (read ${read} bytes, duration ${seconds} sec)\n`);
  }
  const zeros = total - data;
  const share = Number(((100 * zeros) / total).toPrecision(3));
  out(`total bytes read ${total}, sparse bytes ${zeros} (${share}%)\n`);
  if (data > 0) out('space reduction due to 4K zero blocks 0%\n');
}

/**
 * Frees the disks that the backup replaces. The VM's other disks stay but lose their snapshots.
 * @throws PveError if the VM is running
 */
function clearOld(worker: Process, vmid: string, { backup }: Archive): void {
  const { ctx, host } = worker;
  if (isRunning(worker, vmid)) {
    worker.err(
      `error before or during data restore, some or all disks were not completely restored. VM ${vmid} state is NOT cleaned up.\n`,
    );
    fail(`unable to restore VM ${vmid} - vm is running`);
  }
  const disks = attachedDisks(requireUnlocked(worker, VM, vmid));
  const snapshots = Object.keys(requireConfigFile(worker, VM, vmid).snapshots);
  for (const { key, volume } of disks) {
    if (backup.volumes.some((saved) => saved.key === key)) freeVolume(ctx, host, volume);
    else for (const name of snapshots) deleteVolumeSnapshot(ctx, host, volume, name);
  }
}

/** Moves disks that were excluded from the backup into the VM's description. */
function withNotedDisks(settings: GuestConfig): GuestConfig {
  const left = attachedDisks(settings).filter(({ options }) => options.backup === '0');
  if (left.length === 0) return settings;
  const kept = Object.entries(settings).filter(([key]) => !left.some((disk) => disk.key === key));
  const notes = left.map(({ key }) => `${key}: ${settings[key]}\n`).join('');
  return { ...Object.fromEntries(kept), description: `${settings.description ?? ''}${notes}` };
}

/** Cleans up a failed restore. It leaves a VM without disks, even when overwriting an existing one. */
function abandon(worker: Process, vmid: string, made: readonly VolumeId[]): void {
  const { ctx, host, out } = worker;
  if (ctx.world.os[host]?.boot !== 'up') return;
  for (const volume of made) {
    freeVolume(ctx, host, volume);
    out(`temporary volume '${volume}' successfully removed\n`);
  }
  writeConfigFile(worker, VM, vmid, { config: { memory: '128' }, snapshots: {} });
}

/** Allocates and fills the disks, and returns their config entries. Removes them again on failure. */
function* restoreDisks(
  worker: Process,
  archive: Archive,
  { vmid = '', storage, bwlimit }: Parameters['text'],
): Generator<Wait, GuestConfig, Resume> {
  const { ctx, host, out } = worker;
  const { volumes } = archive.backup;
  const made: VolumeId[] = [];
  let isDone = false;
  try {
    for (const disk of volumes) made.push(makeVolume(worker, vmid, disk, storage));
    for (const [index, { key }] of volumes.entries()) {
      const found = findGuestDisk(ctx.world, host, made[index] ?? '');
      if (found.ok) out(`map 'drive-${key}' to '${found.value.volume.path}' (write zeros = 0)\n`);
    }
    yield* withOpenVolumes(
      worker,
      made,
      extract(worker, archive, made, copyLimit(worker, 'restore', made.map(storageOf), bwlimit)),
    );
    isDone = true;
  } finally {
    if (!isDone) abandon(worker, vmid, made);
  }
  const settings = volumes.map(({ key, options, sizeBytes }, index) => {
    const disk = { volume: made[index] ?? '', options: { ...options, size: formatSize(sizeBytes) } };
    return [key, formatDiskEntry(disk)] as const;
  });
  return Object.fromEntries(settings);
}

/** The restored configuration with new IDs. The SMBIOS UUID is kept unless `isUnique` is set. */
function settingsOf(
  worker: Process,
  { backup }: Archive,
  disks: GuestConfig,
  isUnique: boolean,
): GuestConfig {
  const settings = { ...withNotedDisks(restoredSettings(worker, backup, isUnique)), ...disks };
  const renewed = withNewIds(worker.ctx, settings);
  const { smbios1 } = settings;
  return isUnique || smbios1 === undefined ? renewed : { ...renewed, smbios1 };
}

/** Renames the cloud-init drive for the new VMID. The drive itself is created when the VM starts. */
function withRenamedCloudInitDrive(config: GuestConfig, vmid: string): GuestConfig {
  const drive = cloudInitDrive(config);
  if (drive === undefined) return config;
  const volume = drive.volume.replace(/vm-\d+-cloudinit/, `vm-${vmid}-cloudinit`);
  return { ...config, [drive.key]: formatDiskEntry({ ...drive, volume }) };
}

/**
 * Restores a VM. `isOverwriting` replaces the existing VM with that VMID.
 * @throws PveError
 */
export function* restoreVm(
  worker: Process,
  archive: Archive,
  { text }: Parameters,
  isOverwriting: boolean,
): ProgramRun {
  const { vmid = '', unique, start } = text;
  yield* holdLock(worker, configLock(VM, vmid));
  // Check every target before anything is deleted.
  for (const { volume } of archive.backup.volumes) {
    const { id, content } = requireStorage(worker, text.storage ?? storageOf(volume));
    if (!content.includes('images')) fail(`Content type 'images' is not available on storage '${id}'`);
  }
  if (isOverwriting) clearOld(worker, vmid, archive);
  // The VM's replication jobs forget their last run.
  if (Object.keys(guestStates(worker.ctx.world, worker.host, vmid)).length > 0)
    saveGuestStates(worker.ctx, worker.host, vmid, {});
  writeGuest(worker, VM, vmid, {
    ...(isOverwriting ? requireUnlocked(worker, VM, vmid) : {}),
    lock: 'create',
  });
  describe(worker, archive);
  const disks = yield* restoreDisks(worker, archive, text);
  const config = withRenamedCloudInitDrive(settingsOf(worker, archive, disks, unique === '1'), vmid);
  writeConfigFile(worker, VM, vmid, { config, snapshots: {} });
  yield* rescan(worker, { text: { vmid }, rest: [] });
  return start === '1' ? yield* startLocalGuest(worker, VM, vmid) : 0;
}
