/** `vzdump` of a container: archives its files with `tar`, from a snapshot if the storage supports one. */

import { type SavedVolume, saveVolume } from '#simulator/guests/backup.ts';
import { archiveBytes } from '#simulator/guests/container-disk.ts';
import { guestDisks, rootFirst } from '#simulator/guests/disks.ts';
import { runningGuest } from '#simulator/guests/lifecycle.ts';
import { deleteVolumeSnapshot, hasSnapshot, snapshotVolume } from '#simulator/storage/snapshots.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import type { StorageRefusal, VolumeId } from '#simulator/storage/types.ts';
import { fail, PveError } from '../../pve-cli/errors.ts';
import type { Resume, Wait } from '../../types.ts';
import { keepVolumesOpen } from '../guest/open-volumes.ts';
import { shutDownLocalGuest, startLocalGuest } from '../guest/start-stop.ts';
import { requireVolumes } from '../pct/mounts.ts';
import { type BackupJob, includedDisks, logMode, type Mode } from './job.ts';
import { checkArchiveSpace } from './write-error.ts';

const MIB = 2 ** 20;
const SECOND_MS = 1000;
/** Throughput of `rsync` and `tar`, in bytes per second. */
const RATE = 200 * MIB;
const SNAPSHOT = 'vzdump';
/** Shutdown timeout in seconds. */
const SHUTDOWN_S = 600;

type Steps<T> = Generator<Wait, T, Resume>;

function describe(job: BackupJob): void {
  const { text, vmid, logLine } = job;
  const included = includedDisks(job).map(({ key }) => key);
  logLine(`CT Name: ${text.config.hostname ?? `CT${vmid}`}`);
  for (const { key, volume, options } of rootFirst(guestDisks(text.config))) {
    if (key.startsWith('unused')) continue;
    const isBind = volume.startsWith('/');
    const mountPoint = `mount point ${key} ('${options.mp ?? '/'}')`;
    if (included.includes(key)) logLine(`including ${mountPoint} in backup`);
    else
      logLine(
        `excluding ${isBind ? 'bind' : 'volume'} ${mountPoint} from backup (${isBind ? 'not a volume' : 'disabled'})`,
      );
  }
}

/** Snapshots all volumes or none. Returns the reason if it takes none. */
function takeSnapshots(
  { worker: { ctx, host } }: BackupJob,
  volumes: readonly VolumeId[],
): StorageRefusal | undefined {
  const results = volumes.map((volume) => snapshotVolume(ctx, host, volume, SNAPSHOT));
  const refusals = results.flatMap((result) => (result.ok ? [] : result.refusal));
  if (refusals.length === 0) return undefined;
  for (const result of results) if (result.ok) deleteVolumeSnapshot(ctx, host, result.value, SNAPSHOT);
  return refusals.find(({ rule }) => rule === 'volume.no-snapshots') ?? refusals[0];
}

/**
 * Copies the volumes' current content, or that of `snapshot`.
 * @throws PveError
 */
function copyFiles(job: BackupJob, snapshot?: string): readonly SavedVolume[] {
  const { ctx, host } = job.worker;
  return includedDisks(job).map(
    (disk) => saveVolume(ctx, host, 'lxc', disk, snapshot) ?? fail(`volume '${disk.volume}' does not exist`),
  );
}

function bytesOf(volumes: readonly SavedVolume[]): number {
  return volumes.reduce((sum, { files }) => sum + archiveBytes(files), 0);
}

/** Reads the volumes, or their `snapshot`, for this long. */
function read(
  { worker }: BackupJob,
  volumes: readonly SavedVolume[],
  ms: number,
  snapshot?: string,
): Steps<void> {
  const sources = volumes.map(({ volume }) => volume);
  return keepVolumesOpen(worker, sources, ms, snapshot);
}

/** Suspend mode: copies the files while the container runs, then the changes while it is suspended. */
function* synchronise(job: BackupJob): Steps<readonly SavedVolume[]> {
  const { worker, vmid, archive, logLine } = job;
  const pid = runningGuest(worker.ctx.world, worker.host, vmid)?.pid ?? 0;
  const sourceAndTarget = `/proc/${pid}/root/ to ${archive.replace(/\.tar.*$/, '.tmp')}`;
  const first = copyFiles(job);
  const bytes = bytesOf(first);
  const seconds = Math.ceil(bytes / Math.min(RATE, job.limit));
  logLine(`starting first sync ${sourceAndTarget}`);
  yield* read(job, first, seconds * SECOND_MS);
  logLine(`first sync finished - transferred ${(bytes / MIB).toFixed(2)}M bytes in ${seconds}s`);
  logLine('suspending guest');
  logLine(`starting final sync ${sourceAndTarget}`);
  const volumes = copyFiles(job);
  logLine(`final sync finished - transferred ${Math.max(0, bytesOf(volumes) - bytes)} bytes in 0s`);
  logLine('resuming guest');
  logLine('guest is online again after <1 seconds');
  return volumes;
}

/** Runs `tar` and finishes the archive. Returns the error, which the caller raises after cleaning up. */
function* pack(
  job: BackupJob,
  volumes: readonly SavedVolume[],
  snapshot?: string,
): Steps<string | undefined> {
  const { archive, logLine } = job;
  const bytes = bytesOf(volumes);
  const rate = Math.min(RATE, job.limit);
  logLine(`creating vzdump archive '${archive}'`);
  yield* read(job, volumes, Math.ceil((bytes / rate) * SECOND_MS), snapshot);
  const error = checkArchiveSpace(job, bytes);
  if (error) return error;
  logLine(`Total bytes written: ${bytes} (${Math.ceil(bytes / MIB)}MiB, ${Math.ceil(rate / MIB)}MiB/s)`);
  try {
    job.finishArchive(volumes);
    return undefined;
  } catch (failure) {
    if (!(failure instanceof PveError)) throw failure;
    return failure.message;
  }
}

function* fromSnapshot(job: BackupJob): Steps<void> {
  const { ctx, host } = job.worker;
  const volumes = copyFiles(job, SNAPSHOT);
  try {
    const error = yield* pack(job, volumes, SNAPSHOT);
    job.logLine(`cleanup temporary '${SNAPSHOT}' snapshot`);
    if (error) fail(error);
  } finally {
    if (!job.isKilled()) for (const { volume } of volumes) deleteVolumeSnapshot(ctx, host, volume, SNAPSHOT);
  }
}

function* whileStopped(job: BackupJob): Steps<void> {
  const { worker, kind, vmid, isRunning, logLine } = job;
  const sinceMs = worker.ctx.nowMs;
  if (isRunning) {
    logLine('stopping virtual guest');
    if (!(yield* shutDownLocalGuest(worker, vmid, SHUTDOWN_S))) fail('container did not stop');
  }
  const volumes = copyFiles(job);
  const error = yield* pack(job, volumes);
  if (isRunning) {
    logLine('restarting vm');
    yield* startLocalGuest(worker, kind, vmid);
    logLine(`guest is online again after ${Math.floor((worker.ctx.nowMs - sinceMs) / SECOND_MS)} seconds`);
  }
  if (error) fail(error);
}

/** Deletes the `vzdump` snapshots that an interrupted backup left behind. */
function removeOldSnapshots({ worker: { ctx, host }, logLine }: BackupJob, volumes: readonly string[]): void {
  const old = volumes.filter((volume) => hasSnapshot(ctx.world, host, volume, SNAPSHOT));
  if (old.length > 0) logLine(`found old ${SNAPSHOT} snapshot (force removal)`);
  for (const volume of old) deleteVolumeSnapshot(ctx, host, volume, SNAPSHOT);
}

/**
 * Backs up a container.
 * @throws PveError
 */
export function* backUpContainer(job: BackupJob): Steps<void> {
  const { logLine } = job;
  requireVolumes(job.worker, includedDisks(job));
  let mode: Mode = job.mode;
  if (mode === 'snapshot') {
    describe(job);
    const volumes = includedDisks(job).map(({ volume }) => volume);
    removeOldSnapshots(job, volumes);
    const refusal = takeSnapshots(job, volumes);
    if (refusal?.rule !== 'volume.no-snapshots') {
      logMode(job, mode);
      logLine(`create storage snapshot '${SNAPSHOT}'`);
      if (!refusal) return yield* fromSnapshot(job);
      job.worker.err('snapshot create failed: starting cleanup\n');
      fail(storageRefusalText(refusal).trimEnd());
    }
    logLine('mode failure - some volumes do not support snapshots');
    logLine("trying 'suspend' mode instead");
    mode = 'suspend';
  }
  logMode(job, mode);
  describe(job);
  if (mode === 'stop') return yield* whileStopped(job);
  const volumes = yield* synchronise(job);
  const error = yield* pack(job, volumes);
  if (error) fail(error);
}
